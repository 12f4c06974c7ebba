package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.policy.replication.RemotePrimary;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Bootstraps a cluster and takes its leadership. After any failure {@code initialize} is deleted,
 * so that another node may try.
 */
record Bootstrap(AgentParts parts) {

  /**
   * Creates a new cluster.
   *
   * @param seen the newest timeline claim at the time of the decision
   * @param guarded starts guarding the server; returns the lease to lead by, empty if the node may
   *     not lead
   */
  void createCluster(String me, TimelineClaim seen, Supplier<Optional<LeaseId>> guarded) {
    Dcs dcs = parts.dcs();
    try {
      parts.postgres().bootstrap();
      dcs.writeInitialize(systemIdentifier());
      dcs.writeConfiguration(parts.bootstrapConfiguration());
      lead(me, seen, guarded.get(), ServerJobs.NO_WATCHDOG);
    } catch (PortFailure e) {
      giveUp(e.getMessage());
      throw e;
    }
  }

  /** Creates the first node of a standby cluster. */
  void fromRemote(
      StandbyCluster remote,
      boolean configured,
      String me,
      TimelineClaim seen,
      Supplier<Optional<LeaseId>> presentLease) {
    Dcs dcs = parts.dcs();
    try {
      parts.postgres().copyFromRemote(remote);
      parts.log().info("standby leader has been created from the remote primary");
      parts.postgres().startAsReplica(RemotePrimary.of(remote), ServerJobs.START_LIMIT);
      dcs.writeInitialize(systemIdentifier());
      if (!configured) {
        dcs.writeConfiguration(parts.bootstrapConfiguration());
      }
      lead(
          me,
          seen,
          presentLease.get(),
          "could not acquire the leader key: this node has no DCS lease");
    } catch (PortFailure e) {
      dcs.deleteInitialize(me);
      throw e;
    }
  }

  private String systemIdentifier() {
    return parts
        .postgres()
        .inspect()
        .data()
        .systemIdentifier()
        .orElseThrow(() ->
            new PortFailure.Unavailable(
                "could not read the system identifier of the new cluster; check the PostgreSQL"
                    + " log"));
  }

  private void lead(String me, TimelineClaim seen, Optional<LeaseId> lease, String withoutLease) {
    LeaseId held = lease.orElseThrow(() -> new PortFailure.Refused(withoutLease));
    if (!parts.dcs().takeLeaderKey(me, held, seen)) {
      throw new PortFailure.Refused(
          "could not acquire the leader key: another node is already the leader");
    }
  }

  /** Ends the agent, since an operator has to find the cause. */
  private void giveUp(String why) {
    parts.log().error("Failed to bootstrap cluster: " + why);
    try {
      parts.postgres().abandonBootstrap();
    } catch (PortFailure e) {
      parts.log().error(e.getMessage());
    }
    try {
      parts.dcs().deleteInitialize(parts.identity().name());
    } finally {
      parts.onExit().accept(1);
    }
  }
}
