package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;

/**
 * Advises synchronous replication if acknowledged writes were lost. A lagging replica is promoted
 * without the last commits.
 */
final class AsynchronousReplication implements AdviceRule {
  @Override
  public boolean explains(Finding finding, Situation situation) {
    return situation.isConfigurable()
        && !situation.has(Capability.SYNCHRONOUS_MODE)
        && situation.has(Capability.REPLICA)
        && finding.harm() == Harm.LOST_WRITES;
  }

  @Override
  public Advice advice(
      Situation situation) { // The Patroni of a user's image may be too old for quorum mode.
    boolean quorum =
        situation.hasSpareStandby()
            && situation.has(Capability.MANAGED_SETTINGS)
            && !situation.subject().routesBySyncState();
    return new Advice(
        "replication is asynchronous",
        quorum
            ? "Set `synchronous_mode: quorum`; before Patroni 4, `true`."
            : "Set `synchronous_mode: true`.",
        "Each commit waits for a round trip to a standby. If "
            + (quorum ? "all standbys fail" : "that standby fails")
            + ", commits stall for up to `ttl`.",
        Setting.dynamic("synchronous_mode", quorum ? "quorum" : "true"));
  }
}
