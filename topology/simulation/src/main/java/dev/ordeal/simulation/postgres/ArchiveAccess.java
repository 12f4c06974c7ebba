package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.postgres.storage.ArchiveCommand;
import dev.ordeal.simulation.delays.Delays;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** The {@code archive_command} and {@code restore_command} of one node, with their faults. */
public final class ArchiveAccess {
  private static final long POLL_NANOS = 100_000_000;
  private static final Duration COMMAND_TIME = Duration.ofMillis(10);

  /** How the commands behave. */
  public enum State {
    WORKING,
    FAILING,
    HANGING
  }

  private final SimulatedArchive archive;
  private State state = State.WORKING;
  private long latencyNanos;

  ArchiveAccess(SimulatedArchive archive) {
    this.archive = archive;
  }

  /** Replaces the fault in force. */
  public void set(State newState, Duration latency) {
    state = newState;
    latencyNanos = latency.toNanos();
  }

  boolean hasFault() {
    return state != State.WORKING || latencyNanos > 0;
  }

  public State state() {
    return state;
  }

  /** Runs one command of the agent; empty if it fails, or is killed since it hangs. */
  public Optional<SimulatedArchive> reach(World world) {
    Moment end = world.monotonic().plus(ArchiveCommand.LIMIT);
    while (state == State.HANGING && world.monotonic().isBefore(end)) {
      world.sleep(Duration.ofNanos(POLL_NANOS));
    }
    Optional<SimulatedArchive> reached = Optional.of(archive).filter(_ -> state == State.WORKING);
    world.sleep(COMMAND_TIME.plusNanos(latencyNanos));
    return reached;
  }

  /** Runs one command in a child of the server; its answer is empty if it fails. */
  void request(SimulatedPostmaster postmaster, Consumer<Optional<SimulatedArchive>> answer) {
    if (state == State.HANGING) {
      postmaster.after(POLL_NANOS, () -> request(postmaster, answer));
      return;
    }
    Optional<SimulatedArchive> reached = Optional.of(archive).filter(_ -> state == State.WORKING);
    postmaster.after(postmaster.sample(Delays::tool) + latencyNanos, () -> answer.accept(reached));
  }
}
