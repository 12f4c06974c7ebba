package dev.ordeal.engine;

import dev.ordeal.environment.Command;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One execution of a user's command, whose end is recorded once. It is thread-safe. */
final class StartedCommand {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final RunContext run;
  private final NodeName member;
  private final Command command;
  private final long startedNs;
  private final Command.Running running;
  private final AtomicReference<Command.@Nullable Result> result = new AtomicReference<>();
  private volatile boolean isStopping;
  private volatile boolean mayBeRunning;

  /**
   * @throws EnvironmentFailed if it cannot be started
   */
  StartedCommand(RunContext run, NodeName member, Command command, Map<String, String> variables) {
    this.run = run;
    this.member = member;
    this.command = command;
    startedNs = run.nowNs();
    running = run.environment().start(command, member, variables);
  }

  /** Its result; empty if it still runs, after a short wait. */
  Optional<Command.Result> poll() {
    if (result.get() == null) {
      running.await(POLL_INTERVAL).filter(_ -> !isStopping).ifPresent(this::end);
    }
    return Optional.ofNullable(result.get());
  }

  /** Waits for its end, and stops it at the limit. */
  Command.Result await(Duration limit) {
    return running
        .await(limit)
        .filter(_ -> !isStopping)
        .map(this::end)
        .orElseGet(() -> stop("it did not end within " + DurationText.of(limit)));
  }

  /** Stops it unless it has ended. */
  Command.Result stop(String reason) {
    Command.Result known = result.get();
    if (known != null) {
      return known;
    }
    isStopping = true;
    try {
      String output = running.stop().strip();
      return end(Command.Result.none(reason + (output.isEmpty() ? "" : "; " + output)));
    } catch (EnvironmentFailed e) {
      mayBeRunning = true;
      return end(Command.Result.none(EvidenceText.of(e)));
    }
  }

  /** Whether {@link #stop} has failed. */
  boolean mayBeRunning() {
    return mayBeRunning;
  }

  private Command.Result end(Command.Result first) {
    if (result.compareAndSet(null, first)) {
      run.recorder()
          .record(
              new Event.CommandEnded(
                  run.nowNs(),
                  startedNs,
                  member.value(),
                  command.text(),
                  first.status(),
                  first.output()));
    }
    return Objects.requireNonNull(result.get());
  }
}
