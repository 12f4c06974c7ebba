package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.configuration.CustomMethod;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.postgres.connection.FirstLogin;
import dev.ordeal.agent.postgres.control.ConfigurationReload;
import dev.ordeal.agent.postgres.control.ServerComponents;
import dev.ordeal.agent.postgres.control.ServerOperations;
import dev.ordeal.agent.postgres.control.ServerStart;
import dev.ordeal.agent.postgres.control.ServerStop;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/** Creates a new cluster with initdb or a custom method and starts its server as a primary. */
public final class BootstrapProcedure {
  private static final Duration RECOVERY = Duration.ofDays(1);
  private static final Duration START = Duration.ofSeconds(60);

  private final ServerInstallation installation;
  private final ServerComponents parts;
  private final ConfigurationReload reload;
  private final ServerStart serverStart;
  private final ServerStop serverStop;
  private final NewCluster cluster;

  public BootstrapProcedure(ServerInstallation installation, ServerOperations operations) {
    this.installation = installation;
    this.parts = operations.parts();
    this.reload = operations.reload();
    this.serverStart = operations.start();
    this.serverStop = operations.stop();
    this.cluster =
        new NewCluster(installation.settings(), installation.directory(), installation.address());
  }

  public void bootstrap() {
    Optional<CustomMethod> custom = cluster.custom();
    boolean isCustom = custom.isPresent();
    parts.state().become(isCustom ? ServerState.CUSTOM_BOOTSTRAP : ServerState.INITIALIZING);
    parts.configuration().streamFrom(Optional.empty());
    try {
      cluster.create();
      if (isCustom) {
        startRestored(custom.get());
      } else {
        serverStart.start(false, START);
      }
      logIn(() -> installation.work().execute("SELECT 1"));
      cluster.finish(installation.work());
    } catch (PortFailure e) {
      failed(isCustom);
      throw e;
    } catch (SQLException e) {
      failed(isCustom);
      throw new PortFailure.Refused(
          "could not create the roles of the new cluster: " + e.getMessage(), e);
    }
  }

  private void logIn(FirstLogin.Work work) throws SQLException {
    FirstLogin.retry(parts.world(), parts.postmaster()::isAlive, work);
  }

  private void failed(boolean isCustom) {
    parts
        .state()
        .become(isCustom ? ServerState.CUSTOM_BOOTSTRAP_FAILED : ServerState.INITDB_FAILED);
  }

  /** Starts the restored data, waits until recovery ends and sets the superuser's password. */
  private void startRestored(CustomMethod method) throws SQLException {
    parts.postmaster().cleanUpAfterCrash(parts.configuration().socketLocks());
    parts.configuration().writeForRecovery(method);
    serverStart.launch(parts.directory().control(), ServerState.BOOTSTRAP_STARTING, RECOVERY);
    while (!installation.directory().isInProduction()) {
      if (!parts.postmaster().isAlive()) {
        throw new PortFailure.Refused(
            "PostgreSQL exited before it finished recovery; see the PostgreSQL log");
      }
      parts.pauseBetweenChecks();
    }
    try {
      logIn(() -> cluster.updateSuperuser(installation.work()));
    } catch (SQLException e) {
      if (!NewCluster.isLoginRejected(e)) {
        throw e;
      }
      serverStop.halt(StopMode.FAST, RECOVERY);
      cluster.setSuperuserPassword(parts.configuration().commandLine(Optional.empty()));
      parts.state().become(ServerState.BOOTSTRAP_STARTING);
    }
    if (parts.postmaster().isAlive()) {
      reload.rewrite(false);
      parts.state().become(ServerState.RUNNING);
      parts.callbacks().run("on_start", MemberRole.PRIMARY);
    } else {
      serverStart.start(false, START);
    }
  }

  /** Stops the server of a failed bootstrap and moves its data aside. */
  public void abandon() {
    ServerState failed = parts.state().get();
    if (parts.postmaster().isAlive()) {
      serverStop.halt(StopMode.IMMEDIATE, Duration.ZERO);
    }
    parts.state().become(failed);
    if (installation.directory().state() != Server.DataDirectory.EMPTY) {
      installation.directory().setAside();
    }
  }
}
