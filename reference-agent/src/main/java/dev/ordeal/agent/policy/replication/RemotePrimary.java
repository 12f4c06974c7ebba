package dev.ordeal.agent.policy.replication;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.Upstream;
import java.util.Optional;

/** The upstream of a standby cluster. Pure. */
public final class RemotePrimary {
  /** Its name in log messages; never a member's name, since those have no blanks. */
  static final String NAME = "remote primary";

  private static final int PORT = 5432;

  private RemotePrimary() {}

  /** Empty if this is no standby cluster, or one that only restores from an archive. */
  public static Optional<Upstream> of(DynamicSettings settings) {
    return settings.standbyCluster().flatMap(RemotePrimary::of);
  }

  /** Empty if the standby cluster only restores from an archive. */
  public static Optional<Upstream> of(StandbyCluster cluster) {
    return cluster
        .host()
        .or(() -> cluster.port().map(port -> "localhost"))
        .map(host ->
            new Upstream(
                NAME, host, cluster.port().orElse(PORT), cluster.primarySlotName(), true, false));
  }
}
