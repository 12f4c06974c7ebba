package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.world.Moment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the server with escalating modes.
 *
 * <p>A signal is no fence. A hung postmaster forwards none, a backend finishes a commit that it has
 * begun ({@code CommitTransaction} holds interrupts), and a busy backend notices the death of the
 * postmaster only when it waits ({@code secure_read}). Commits have ended once every process has
 * been killed, or with the shutdown checkpoint, which follows the exit of all backends ({@code
 * PostmasterStateMachine}).
 *
 * <p>A stop does not acknowledge a commit that waits for a standby, but a query cancel would
 * ({@code SyncRepWaitForLSN}).
 */
public final class ServerStop {
  private static final Logger LOG = LoggerFactory.getLogger(ServerStop.class);

  /**
   * PostgreSQL writes the shutdown checkpoint only after every logical replication client has
   * confirmed all changes, which may never happen. Their slots keep what they have not confirmed.
   */
  private static final Duration LOGICAL_CLIENTS = Duration.ofSeconds(3);

  private static final Duration KILLED = Duration.ofSeconds(10);

  /** A killed process acknowledges nothing more, so a failover need not wait for its exit. */
  private static final Duration KILLED_URGENTLY = Duration.ofMillis(500);

  private final ServerComponents parts;
  private volatile boolean interrupted;
  private volatile boolean awaitsShutdown;

  public ServerStop(ServerComponents parts) {
    this.parts = parts;
  }

  /** Runs {@code before_stop}, then {@link #halt} within the rest of {@code limit}. */
  public void stop(StopMode mode, Duration limit) {
    Moment end = parts.world().monotonic().plus(limit);
    parts.state().stopping();
    // A pre_promote that goes on could fence the next leader.
    parts.scripts().kill();
    if (parts.postmaster().isAlive()) {
      parts.scripts().beforeStop(mode, limit);
    }
    halt(mode, end.since(parts.world().monotonic()));
  }

  /**
   * Returns when no server process can run any more; the state is "stopping" until a killed
   * postmaster has exited. A fast stop that exceeds {@code limit}, or whose signal cannot be sent,
   * becomes an immediate one, then a kill.
   */
  public void halt(StopMode mode, Duration limit) {
    interrupted = false;
    parts.state().stopping();
    if (mode == StopMode.FAST) {
      Moment end = parts.world().monotonic().plus(limit);
      boolean patient = limit.compareTo(LOGICAL_CLIENTS) > 0;
      Map<Long, ServerProcess.Child> senders = patient ? logicalSenders() : Map.of();
      // Close the sessions first: if the server hangs, a session blocks until it gets an answer.
      parts.queries().close();
      parts.directory().releaseReserveIfFull();
      boolean isSent = parts.postmaster().signal(ServerProcess.Signal.INT);
      awaitsShutdown = isSent;
      try {
        if (isSent && awaitFastStop(end.since(parts.world().monotonic()), senders)) {
          parts.state().become(ServerState.STOPPED);
          return;
        }
      } finally {
        awaitsShutdown = false;
      }
    }
    parts.postmaster().signal(ServerProcess.Signal.QUIT);
    if (!awaitEnd(Duration.ofMillis(500), () -> false)) {
      parts.postmaster().killAll();
      if (!awaitEnd(mode == StopMode.IMMEDIATE ? KILLED_URGENTLY : KILLED, () -> false)) {
        LOG.warn("the killed postmaster has not exited yet; its disk may hang");
        return;
      }
    }
    parts.state().become(ServerState.STOPPED);
  }

  /** Whether a fast stop is under way. The server refuses logins then, and each one delays it. */
  public boolean isShuttingDown() {
    return awaitsShutdown;
  }

  /** Makes a fast stop an immediate one; returns whether the server is stopping. */
  public boolean interrupt() {
    interrupted = true;
    return parts.state().get() == ServerState.STOPPING || !parts.postmaster().isAlive();
  }

  /** Queried beforehand, since a server that is stopping answers no query. */
  private Map<Long, ServerProcess.Child> logicalSenders() {
    Map<Long, ServerProcess.Child> senders = new TreeMap<>();
    try {
      for (long pid : parts.queries().logicalSenders()) {
        parts.postmaster().child(pid).ifPresent(child -> senders.put(pid, child));
      }
    } catch (SQLException e) {
      // The stop still ends at its limit, or when it is interrupted.
    }
    return senders;
  }

  private boolean awaitFastStop(Duration limit, Map<Long, ServerProcess.Child> senders) {
    if (senders.isEmpty() || limit.compareTo(LOGICAL_CLIENTS) <= 0) {
      return awaitEnd(limit, () -> interrupted);
    }
    if (awaitEnd(LOGICAL_CLIENTS, () -> interrupted)) {
      return true;
    }
    senders.forEach((pid, sender) -> {
      if (sender.terminate()) {
        LOG.warn("terminated logical WAL sender {}, which delays the shutdown", pid);
      }
    });
    return awaitEnd(limit.minus(LOGICAL_CLIENTS), () -> interrupted);
  }

  private boolean awaitEnd(Duration limit, BooleanSupplier giveUp) {
    Moment end = parts.world().monotonic().plus(limit);
    while (parts.postmaster().isAlive()) {
      if (parts.world().monotonic().isAfter(end) || giveUp.getAsBoolean()) {
        return false;
      }
      parts.pauseBetweenChecks();
    }
    return true;
  }
}
