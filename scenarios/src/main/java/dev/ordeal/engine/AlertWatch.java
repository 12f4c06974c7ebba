package dev.ordeal.engine;

import dev.ordeal.checks.AlertFires;
import dev.ordeal.checks.AlertsResolve;
import dev.ordeal.checks.Check;
import dev.ordeal.environment.AlertSource;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.running.Alerts;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.AlertChanged.State;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.world.TaskGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Records the alerts of a run, and keeps the run going until its promises about them are decided.
 */
final class AlertWatch {
  private static final Duration INTERVAL = Duration.ofMillis(250);

  private final RunContext run;
  private final Alerts alerts;
  private final List<Check> promises;
  private final TaskGroup group;
  private SequencedMap<Alerts.Alert, State> active = new LinkedHashMap<>();

  /** Those that were active when the first fault was requested. */
  private final Set<Alerts.Alert> usual = new HashSet<>();

  /** Those of them that have been active ever since. */
  private final Set<Alerts.Alert> earlier = new HashSet<>();

  /** The names of the others that have fired. */
  private final Set<String> fired = new HashSet<>();

  private Optional<Long> faultNs = Optional.empty();
  private long healedNs;
  private long readNs;
  private boolean isStopped;

  /** Starts to record. */
  AlertWatch(RunContext run, AlertSource source, List<Check> promises) {
    this.run = run;
    this.promises = promises;
    alerts = run.environment().watch(source);
    group = run.world().group("alerts");
    read();
    group.spawn(
        "alerts",
        () -> {
          while (true) {
            run.world().sleep(INTERVAL);
            read();
          }
        });
  }

  private void read() {
    try {
      record(alerts.active());
    } catch (IOException e) {
      recordFailure(String.valueOf(e.getMessage()));
    }
  }

  private synchronized void record(SequencedMap<Alerts.Alert, State> now) {
    if (isStopped) {
      return;
    }
    readNs = run.nowNs();
    for (Alerts.Alert alert :
        Stream.concat(active.keySet().stream(), now.keySet().stream()).distinct().toList()) {
      State state = now.getOrDefault(alert, State.INACTIVE);
      if (state != active.get(alert)) {
        run.recorder().record(new Event.AlertChanged(readNs, alert.name(), alert.labels(), state));
      }
      if (state == State.INACTIVE) {
        earlier.remove(alert);
      } else if (state == State.FIRING && faultNs.isPresent() && !earlier.contains(alert)) {
        fired.add(alert.name());
      }
    }
    active = now;
    run.recorder().record(new Event.AlertsRead(readNs, Optional.empty()));
  }

  private synchronized void recordFailure(String error) {
    if (!isStopped) {
      run.recorder().record(new Event.AlertsRead(run.nowNs(), Optional.of(error)));
    }
  }

  synchronized void marked(Event.FaultMarked mark) {
    if (faultNs.isEmpty()) {
      faultNs = Optional.of(mark.atNs());
      earlier.addAll(active.keySet());
      usual.addAll(earlier);
    }
    if (mark.mark() == FaultMark.HEALED) {
      healedNs = mark.atNs();
    }
  }

  /**
   * Precedes the final healing, which would take away the cause of an alert that is not due yet.
   */
  void awaitFiring() {
    for (Check check : promises) {
      if (check instanceof AlertFires promise) {
        await("an alert to fire", promise.within(), () -> hasFired(promise));
      }
    }
  }

  private synchronized boolean hasFired(AlertFires promise) {
    return (!fired.isEmpty() && fired.containsAll(promise.alerts()))
        || faultNs.map(sinceNs -> readNs - sinceNs > promise.within().toNanos()).orElse(true);
  }

  void awaitResolution() {
    for (Check check : promises) {
      if (check instanceof AlertsResolve promise) {
        await("the alerts to resolve", promise.within(), () -> haveResolved(promise));
      }
    }
  }

  private synchronized boolean haveResolved(AlertsResolve promise) {
    return usual.containsAll(active.keySet()) || readNs - healedNs > promise.within().toNanos();
  }

  private void await(String subject, Duration bound, BooleanSupplier condition) {
    try (var _ = Waiting.begin(run.world(), subject)) {
      run.interruption().await(condition, INTERVAL.dividedBy(5), bound.plusSeconds(5));
    }
  }

  /** Ends the recording with a last reading, and with the rules. */
  void stop() {
    group.kill();
    read();
    synchronized (this) {
      isStopped = true;
    }
    try {
      for (Alerts.AlertingRule rule : alerts.rules()) {
        run.recorder()
            .record(
                new Event.AlertRuleRead(
                    run.nowNs(),
                    rule.name(),
                    rule.forSeconds(),
                    rule.error(),
                    rule.absentMetrics()));
      }
    } catch (IOException e) {
      run.note("could not read the alerting rules: " + e.getMessage());
    }
  }

  /**
   * @param logs receives what writes the logs into a folder
   */
  void close(Consumer<Consumer<Path>> logs) {
    group.kill();
    try (alerts) {
      logs.accept(alerts::collectLogs);
    }
  }
}
