package dev.ordeal.assess.failures;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.Scalars;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The failures to which {@code assess} subjects a cluster, the most telling first. Each has a
 * template of its name.
 */
public enum StandardFailure {
  POWER_LOSS("the primary loses power"),
  LAGGING_REPLICATION("replication lags, then the primary loses power"),
  STORE_OUTAGE("the store is unreachable"),
  ISOLATED_PRIMARY("the primary is cut off"),
  NETWORK_BLIP("the primary is cut off for 2 s"),
  SERVER_CRASH("PostgreSQL crashes on the primary"),
  SWITCHOVER("an operator switches over"),
  REPLICA_LOSS("a replica loses power"),
  HOST_LOSS("the primary and a store member fail"),
  PROXY_LOSS("a proxy dies"),
  FROZEN_AGENT("the agent of the primary freezes"),
  FULL_DISK("the disk of the primary is full"),
  LONE_PRIMARY("the primary loses its standbys, fails, and is replaced by hand"),
  LONG_REPLICA_OUTAGE("a replica is down for 224 MB of WAL"),
  IDLE_SESSIONS("sessions are idle"),
  FAILED_CHECK("one health check of the primary fails"),
  POD_DELETED("the pod of the primary is deleted"),
  POD_KILLED("all processes of the primary's pod are killed"),
  NODE_DRAINED("the node of the primary is drained"),
  API_OUTAGE("the primary cannot reach the API server"),
  REPLICA_KILLED("all processes of a replica's pod are killed"),
  OPERATOR_ABSENT("the primary is cut off while the operator is stopped"),
  ROLLING_RESTART("all pods are restarted"),
  POOLED_MAINTENANCE("all nodes are restarted behind the pooler"),
  RESTORE("a backup is restored after a failover"),
  CHANGE_STREAM("the primary loses power while a logical slot is read"),
  ALERTS("the primary loses power, and somebody should be told");

  /** Those that exist both on Kubernetes and elsewhere. */
  private static final Set<StandardFailure> EVERYWHERE =
      EnumSet.of(POWER_LOSS, ISOLATED_PRIMARY, NETWORK_BLIP, SERVER_CRASH, SWITCHOVER);

  private final String title;

  StandardFailure(String title) {
    this.title = title;
  }

  /** A clause that can follow "when". */
  public String title() {
    return title;
  }

  @JsonValue
  public String word() {
    return Scalars.word(this);
  }

  /**
   * Whether it runs only on request, or if it tests a rule that predicts a harm or a feature that
   * the cluster has.
   */
  public boolean isTargeted() {
    return compareTo(LONE_PRIMARY) >= 0 && !needsKubernetes();
  }

  private boolean needsKubernetes() {
    return compareTo(POD_DELETED) >= 0 && !concernsFeature();
  }

  /** Whether it tests a feature that only some clusters have; see {@link ClusterFeatures}. */
  public boolean concernsFeature() {
    return compareTo(POOLED_MAINTENANCE) >= 0;
  }

  /** Whether it has a meaning for that kind of cluster; otherwise it is not mentioned. */
  public boolean existsIn(EnvironmentPlan plan) {
    return EVERYWHERE.contains(this) || needsKubernetes() == plan.offers(Capability.KUBERNETES);
  }

  /** Whether it shows if sessions survive. */
  boolean hasIdleClients() {
    return this == IDLE_SESSIONS || this == FAILED_CHECK;
  }

  /** Whether writes can resume only after the leader key has expired. */
  public boolean waitsForLease() {
    return waitingForLease().contains(this);
  }

  public static List<StandardFailure> waitingForLease() {
    return List.of(POWER_LOSS, LAGGING_REPLICATION, ISOLATED_PRIMARY, HOST_LOSS, FROZEN_AGENT);
  }
}
