package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the server's state and whether a stop was requested: an unrequested end is a crash.
 * Written by each task that works on the server.
 */
public final class ServerStateTracker {
  /** A shorter crash recovery does not change the server's state. */
  private static final Duration SHORT_RECOVERY = Duration.ofSeconds(5);

  private volatile Optional<Moment> rejectingSince = Optional.empty();
  private volatile ServerState state = ServerState.STOPPED;
  private volatile boolean stopRequested = true;
  private final AtomicLong starts = new AtomicLong();

  public ServerState get() {
    return state;
  }

  public void become(ServerState next) {
    state = next;
  }

  /** The server is about to start, or was found running, and has not answered yet. */
  public void starting(ServerState startState) {
    starts.incrementAndGet();
    rejectingSince = Optional.empty();
    state = startState;
    stopRequested = false;
  }

  /** Number of starts; answers from before the last one are outdated. */
  public long starts() {
    return starts.get();
  }

  /** A stopping server may still answer. */
  public void answered() {
    rejectingSince = Optional.empty();
    if (state != ServerState.STOPPING) {
      state = unlessTransitional(ServerState.RUNNING);
      stopRequested = false;
    }
  }

  /**
   * The server rejects connections because it recovers from the crash of a backend or is stopped by
   * an operator. If that lasts, it counts as starting, so that {@code primary_start_timeout}
   * applies.
   */
  public void rejected(Moment now) {
    Moment since = rejectingSince.orElse(now);
    rejectingSince = Optional.of(since);
    if (state == ServerState.RUNNING && now.since(since).compareTo(SHORT_RECOVERY) >= 0) {
      state = ServerState.STARTING;
    }
  }

  public void stopping() {
    stopRequested = true;
    state = ServerState.STOPPING;
  }

  /** A copy replaces the data directory, for which the server must be down. */
  public void creatingReplica() {
    state = ServerState.CREATING_REPLICA;
    stopRequested = true;
  }

  /**
   * No server process was found.
   *
   * @param cleanly whether the control file reports a clean shutdown
   */
  public void ended(boolean cleanly) {
    if (!hasFailed()) {
      state = stopRequested || cleanly ? ServerState.STOPPED : ServerState.CRASHED;
    }
  }

  /** Keeps the state of a server that is stopping or recovering into a new cluster. */
  public ServerState unlessTransitional(ServerState otherwise) {
    return switch (state) {
      case STOPPING, BOOTSTRAP_STARTING -> state;
      default -> otherwise;
    };
  }

  /** Whether the data directory is being created; a missing process then means nothing. */
  public boolean isBeingCreated() {
    return switch (state) {
      case CREATING_REPLICA, INITIALIZING, CUSTOM_BOOTSTRAP, BOOTSTRAP_STARTING -> true;
      default -> false;
    };
  }

  private boolean hasFailed() {
    return switch (state) {
      case START_FAILED, INITDB_FAILED, CUSTOM_BOOTSTRAP_FAILED -> true;
      default -> false;
    };
  }
}
