package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.postgres.process.UserScripts;
import dev.ordeal.world.Moment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the server with escalating modes. */
public final class ServerStop {
  private static final Logger LOG = LoggerFactory.getLogger(ServerStop.class);

  /**
   * PostgreSQL writes the shutdown checkpoint only after every logical replication client has
   * confirmed all changes, which may never happen. Their slots keep what they have not confirmed.
   */
  private static final Duration LOGICAL_CLIENTS = Duration.ofSeconds(3);

  private static final String LOGICAL_SENDERS =
      "SELECT string_agg(pid::text, ' ') FROM pg_stat_activity"
          + " WHERE backend_type = 'walsender' AND datid IS NOT NULL";

  private final ServerComponents parts;
  private final UserScripts scripts;
  private volatile boolean interrupted;

  public ServerStop(ServerComponents parts, UserScripts scripts) {
    this.parts = parts;
    this.scripts = scripts;
  }

  /** Runs {@code before_stop}, then {@link #halt} within the rest of {@code limit}. */
  public void stop(StopMode mode, Duration limit) {
    Moment end = parts.world().monotonic().plus(limit);
    parts.state().stopping();
    // A pre_promote that goes on could fence the next leader.
    scripts.kill();
    if (parts.postmaster().isAlive()) {
      scripts.beforeStop(mode, limit);
    }
    halt(mode, end.since(parts.world().monotonic()));
  }

  /**
   * Returns when no server process is left. A fast stop that exceeds {@code limit} becomes an
   * immediate one, then a kill.
   */
  public void halt(StopMode mode, Duration limit) {
    interrupted = false;
    parts.state().stopping();
    if (mode == StopMode.FAST) {
      Moment end = parts.world().monotonic().plus(limit);
      boolean patient = limit.compareTo(LOGICAL_CLIENTS) > 0;
      List<ProcessHandle> senders = patient ? logicalSenders() : List.of();
      // Close the sessions first: if the server hangs, a session blocks until it gets an answer.
      parts.sessions().close();
      parts.reserve().releaseIfFull();
      parts.postmaster().signal(parts.settings(), "INT");
      if (awaitFastStop(end.since(parts.world().monotonic()), senders)) {
        parts.state().become(ServerState.STOPPED);
        return;
      }
    }
    parts.postmaster().signal(parts.settings(), "QUIT");
    if (!awaitEnd(Duration.ofMillis(500), () -> false)) {
      parts.postmaster().killAll();
      awaitEnd(Duration.ofSeconds(10), () -> false);
    }
    parts.state().become(ServerState.STOPPED);
  }

  /** Makes a fast stop an immediate one; returns whether the server is stopping. */
  public boolean interrupt() {
    interrupted = true;
    return parts.state().get() == ServerState.STOPPING || !parts.postmaster().isAlive();
  }

  /** Queried beforehand, since a server that is stopping answers no query. */
  private List<ProcessHandle> logicalSenders() {
    try {
      return Pattern.compile("\\d+")
          .matcher(parts.sessions().heartbeat().text(LOGICAL_SENDERS))
          .results()
          .map(pid -> ProcessHandle.of(Long.parseLong(pid.group())))
          .flatMap(Optional::stream)
          .toList();
    } catch (SQLException e) {
      // The stop still ends at its limit, or when it is interrupted.
      return List.of();
    }
  }

  private boolean awaitFastStop(Duration limit, List<ProcessHandle> senders) {
    if (senders.isEmpty() || limit.compareTo(LOGICAL_CLIENTS) <= 0) {
      return awaitEnd(limit, () -> interrupted);
    }
    if (awaitEnd(LOGICAL_CLIENTS, () -> interrupted)) {
      return true;
    }
    for (ProcessHandle sender : senders) {
      // SIGTERM, as by pg_terminate_backend().
      if (sender.isAlive() && sender.destroy()) {
        LOG.warn("terminated logical WAL sender {}, which delays the shutdown", sender.pid());
      }
    }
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
