package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.configuration.ParameterChanges;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.postgres.configuration.ServerConfiguration;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.world.Moment;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the configuration, reloads a running server and reports the parameters that need a
 * restart.
 */
public final class ConfigurationReload {
  private static final Duration RELOAD_TIME = Duration.ofSeconds(1);

  private final ServerComponents parts;

  private volatile Map<String, Map<String, String>> pending = Map.of();
  private volatile @Nullable Moment nextPendingCheck;
  private volatile String loadedBefore = "";

  public ConfigurationReload(ServerComponents parts) {
    this.parts = parts;
  }

  /**
   * Applies the wanted configuration with {@code settings} to a running server, as far as possible;
   * the rest stays pending. The files of an adopted server stay unchanged until its synchronous
   * standbys and its upstream are known; otherwise a restarted agent would briefly clear both.
   *
   * @param always whether to reload even if no file changes
   */
  public void configure(DynamicSettings settings, boolean always) {
    ServerConfiguration configuration = parts.configuration();
    configuration.use(settings);
    if (always) {
      configuration.markAsUnread();
    }
    if (!parts.postmaster().isAlive()
        || parts.state().isBeingCreated()
        || parts.directory().state() != Server.DataDirectory.VALID) {
      return;
    }
    if (!configuration.knowsSynchronousNames()) {
      throw new PortFailure.Unavailable(
          "waiting for PostgreSQL to report synchronous_standby_names");
    }
    boolean replica = parts.directory().hasStandbySignal();
    if (replica && !configuration.knowsUpstream() && hasNoUpstream()) {
      configuration.adoptWithoutUpstream();
    }
    boolean decided = !replica || configuration.knowsUpstream();
    reloadIf(decided ? configuration.write(replica) : always);
  }

  /** False while that is unknown. */
  private boolean hasNoUpstream() {
    try {
      return parts.state().get() == ServerState.RUNNING
          && (parts.queries().sleepsWithoutUpstream() || parts.queries().pausesWithoutUpstream());
    } catch (SQLException e) {
      return false;
    }
  }

  /**
   * Writes the files and reloads a running server if any changed.
   *
   * @param replica whether the server is a replica
   */
  public void rewrite(boolean replica) {
    reloadIf(parts.configuration().write(replica));
  }

  /** As {@link #rewrite} for a replica, but reloads even if no file has changed. */
  void rewriteAndReload() {
    parts.configuration().write(true);
    reloadIf(true);
  }

  private void reloadIf(boolean changed) {
    if (changed && parts.postmaster().handlesReload()) {
      loadedBefore = loadedAt();
      // Marked before the signal, so that files which another task writes meanwhile stay unread.
      parts.configuration().markAsRead();
      try {
        requestReload();
      } catch (PortFailure e) {
        parts.configuration().markAsUnread();
        throw e;
      }
      nextPendingCheck = parts.world().monotonic().plus(RELOAD_TIME);
    }
  }

  /** A server that has ended meanwhile reads its files at the next start. */
  private void requestReload() {
    if (!parts.postmaster().signal(ServerProcess.Signal.HUP) && parts.postmaster().isAlive()) {
      throw new PortFailure.Unavailable(
          "could not send SIGHUP to PostgreSQL to reload its configuration; check that the agent"
              + " runs as the owner of the server");
    }
  }

  /** Time of the server's last reload; empty if it is unavailable. */
  private String loadedAt() {
    try {
      return parts.queries().loadedAt();
    } catch (SQLException e) {
      return "";
    }
  }

  /** A starting server reads all files, so no restart is pending. */
  void onServerStart() {
    pending = Map.of();
    loadedBefore = "";
    parts.configuration().markAsRead();
    nextPendingCheck = parts.world().monotonic().plus(RELOAD_TIME);
  }

  /** Queries the server again after it has read the latest files. */
  public Map<String, Map<String, String>> pendingRestart() {
    Moment due = nextPendingCheck;
    if (due != null
        && !parts.world().monotonic().isBefore(due)
        && parts.state().get() == ServerState.RUNNING) {
      try {
        if (parts.queries().loadedAt().equals(loadedBefore)) {
          nextPendingCheck = parts.world().monotonic().plus(RELOAD_TIME);
          return pending;
        }
        pending =
            ParameterChanges.pendingRestart(
                parts.configuration().wanted(), parts.queries().settings());
        nextPendingCheck = null;
      } catch (SQLException e) {
        nextPendingCheck = parts.world().monotonic().plus(RELOAD_TIME);
      }
    }
    return pending;
  }
}
