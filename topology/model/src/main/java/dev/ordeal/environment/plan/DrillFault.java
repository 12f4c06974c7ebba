package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Scalars;
import java.util.EnumSet;
import java.util.List;

/** All that a drill can do to a cluster that already runs. Its owner allows each one separately. */
public enum DrillFault {
  POWER_OFF(
      "a node stops answering; it may lose commits that no replica has, and its watchdog may reset"
          + " it"),
  KILL(
      "agent and server are killed; commits that no replica has may be lost, and a watchdog resets"
          + " the machine"),
  KILL_SERVER("PostgreSQL is killed; all its sessions end, and it needs crash recovery"),
  STOP("agent and server are stopped; all their sessions end"),
  FREEZE(
      "agent and server are frozen; a watchdog resets the machine, or else two nodes may briefly"
          + " accept writes"),
  FREEZE_AGENT(
      "the agent is frozen; a watchdog resets the machine, or else TWO NODES ACCEPT WRITES and"
          + " those of one are lost"),
  ISOLATE("a machine is cut off with all its services; commits that no replica has are lost"),
  CUT_REPLICATION("replication stalls; commits wait, or are lost in a failover"),
  SWITCHOVER("the leader changes; all sessions on the primary end"),
  DRAIN(
      "the member's Kubernetes node is cordoned, so operators may move the primaries of other"
          + " clusters off it too, and the member's pod is evicted"),
  CUT_API(
      "a pod cannot reach the API server; its primary may step down, and lose commits that no"
          + " replica has"),
  STOP_OPERATOR("the operator is stopped, so none of the clusters that it manages can fail over"),
  ROLLING_RESTART("all members restart, one after the other; all sessions end");

  /** Those that exist for a cluster on hosts. */
  public static final List<DrillFault> ON_HOSTS = List.copyOf(EnumSet.range(POWER_OFF, SWITCHOVER));

  private final String risk;

  DrillFault(String risk) {
    this.risk = risk;
  }

  public String risk() {
    return risk;
  }

  /** Whether it is requested from the agents or the operator, and has no undo. */
  public boolean isOperation() {
    return this == SWITCHOVER || this == ROLLING_RESTART;
  }

  /** Its key in the environment file. */
  public String word() {
    return Scalars.word(this);
  }
}
