package dev.ordeal.engine;

import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Probes.ClusterView;
import dev.ordeal.evidence.Event;
import dev.ordeal.language.DefaultPromises;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.Step;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Optional;

/**
 * Records when replication is synchronous, if the default promises depend on that. It is so from
 * the first synchronous standby after a step has turned the mode on, until a step turns it off.
 * Unless the agents have accepted that request, it may or may not be in effect.
 */
final class ReplicationWatch {
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final RunContext run;
  private final TaskGroup group;
  private boolean isStarted;
  private boolean isRequested;
  private Optional<Boolean> recorded = Optional.empty();

  ReplicationWatch(RunContext run) {
    this.run = run;
    this.group = run.world().group("replication watch");
  }

  synchronized void start(Scenario scenario) {
    isStarted = DefaultPromises.dependOnMode(scenario);
    if (isStarted) {
      isRequested = scenario.plan().offers(Capability.SYNCHRONOUS_MODE);
      record(Optional.of(isRequested));
      group.spawn("replication watch", this::poll);
    }
  }

  synchronized void before(Step step) {
    isRequested = DefaultPromises.synchronousModeAfter(step).orElse(isRequested);
    if (isStarted && !isRequested && recorded.orElse(false)) {
      record(Optional.empty());
    }
  }

  synchronized void accepted(Operation operation) {
    if (isStarted
        && !isRequested
        && operation instanceof Operation.Reconfigure(var keys)
        && DefaultPromises.synchronousModeAfter(keys).equals(Optional.of(false))) {
      record(Optional.of(false));
    }
  }

  private void poll() {
    while (true) {
      if (awaitsStandby()) {
        seen(run.environment().probes().cluster(PROBE_LIMIT));
      }
      run.world().sleep(POLL_INTERVAL);
    }
  }

  private synchronized boolean awaitsStandby() {
    return isRequested && !recorded.orElse(false);
  }

  private synchronized void seen(ClusterView view) {
    if (awaitsStandby()) {
      record(
          view.unknown().synchronousStandbys()
              ? Optional.empty()
              : Optional.of(!view.synchronousStandbys().isEmpty()));
    }
  }

  private void record(Optional<Boolean> synchronous) {
    if (!synchronous.equals(recorded)) {
      recorded = synchronous;
      run.recorder().record(new Event.ReplicationChanged(run.nowNs(), synchronous));
    }
  }

  void stop() {
    group.kill();
  }
}
