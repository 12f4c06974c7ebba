package dev.ordeal.agent.postgres.control;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Starts the server and waits until it accepts connections. */
public record ServerStart(ServerComponents parts, ConfigurationReload reload) {

  public void asPrimary(Duration limit, BooleanSupplier mayLead) {
    requireStopped();
    parts.configuration().streamFrom(Optional.empty());
    start(false, limit, mayLead);
  }

  public void asReplica(Optional<Upstream> source, Duration limit) {
    requireStopped();
    parts.configuration().streamFrom(source);
    parts.directory().installSlotCopies();
    Runnable start = () -> start(true, limit);
    parts
        .directory()
        .control()
        .ifPresentOrElse(control -> new StandbyStart(parts, reload, control).run(start), start);
  }

  /**
   * A second server would fail to start, but its process would replace the running one in {@link
   * ServerProcess}.
   */
  private void requireStopped() {
    if (parts.postmaster().isAlive()) {
      throw new PortFailure.Refused("PostgreSQL is already running");
    }
  }

  /** Starts a stopped server with the current configuration. */
  public void start(boolean replica, Duration limit) {
    start(replica, limit, () -> true);
  }

  private void start(boolean replica, Duration limit, BooleanSupplier mayStart) {
    parts.postmaster().cleanUpAfterCrash(parts.configuration().socketLocks());
    parts.directory().releaseReserveIfFull();
    parts.directory().writeStandbySignal(replica);
    parts.configuration().write(replica);
    if (!mayStart.getAsBoolean()) {
      throw keyLost();
    }
    launch(
        replica ? parts.directory().control() : Optional.empty(),
        ServerState.STARTING,
        limit,
        mayStart);
    parts.state().become(ServerState.RUNNING);
    parts.callbacks().run("on_start", replica ? MemberRole.REPLICA : MemberRole.PRIMARY);
  }

  /**
   * Starts the process and waits until it accepts connections.
   *
   * @param control control data of a replica: some parameters must not be lower than on its primary
   */
  public void launch(Optional<ControlData> control, ServerState starting, Duration limit) {
    launch(control, starting, limit, () -> true);
  }

  private void launch(
      Optional<ControlData> control, ServerState starting, Duration limit, BooleanSupplier mayRun) {
    List<String> commandLine = parts.configuration().commandLine(control);
    reload.onServerStart();
    // A connection to the previous server process would fail once and look like a missing answer.
    parts.queries().close();
    parts.state().starting(starting);
    parts.configuration().onLaunch(parts.state().starts());
    parts.postmaster().start(commandLine);
    // The key may have been released while the launch waited for a disk.
    if (!mayRun.getAsBoolean()) {
      parts.postmaster().killAll();
      throw keyLost();
    }
    Moment end = parts.world().monotonic().plus(limit);
    while (!parts.postmaster().takesConnections()) {
      if (!parts.postmaster().isAlive()) {
        // If the server was stopped meanwhile, no parameter was rejected.
        if (parts.state().get() == starting) {
          if (parts.configuration().omitRejected(commandLine)) {
            launch(control, starting, limit, mayRun);
            return;
          }
          parts.state().become(ServerState.START_FAILED);
        }
        throw new PortFailure.Refused("PostgreSQL exited during startup" + missingFile());
      }
      if (parts.world().monotonic().isAfter(end)) {
        throw new PortFailure.Unavailable("PostgreSQL is still starting");
      }
      parts.pauseBetweenChecks();
    }
  }

  private static PortFailure keyLost() {
    return new PortFailure.Refused(
        "did not start PostgreSQL as a primary: this node has lost the leader key");
  }

  private String missingFile() {
    return parts
        .configuration()
        .missingCustomFile()
        .map(file -> ": custom_conf file " + file + " does not exist")
        .orElse("; see the PostgreSQL log");
  }
}
