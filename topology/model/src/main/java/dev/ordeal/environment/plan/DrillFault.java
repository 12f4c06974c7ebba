package dev.ordeal.environment.plan;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.fault.Stop;
import dev.ordeal.names.Internal;
import dev.ordeal.yaml.Scalars;
import java.util.Optional;

/** All that a drill can do to a cluster that already runs. Its owner allows each one separately. */
@Internal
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
  SWITCHOVER("the leader changes; all sessions on the primary end");

  private final String risk;

  DrillFault(String risk) {
    this.risk = risk;
  }

  public String risk() {
    return risk;
  }

  /** Its key in the environment file. */
  public String word() {
    return Scalars.word(this);
  }

  /** Empty if no drill can do that. A cut that includes the clients isolates its nodes. */
  public static Optional<DrillFault> of(Fault fault) {
    return Optional.ofNullable(
        switch (fault) {
          case PowerOff _ -> POWER_OFF;
          case Kill(Component.Node _) -> KILL;
          case Kill(Component.Server _) -> KILL_SERVER;
          case Stop(Component.Node _), Stop(Component.Agent _) -> STOP;
          case Pause(Component.Node _) -> FREEZE;
          case Pause(Component.Agent _) -> FREEZE_AGENT;
          case Cut cut when cut.manner() == Cut.Manner.SILENCE ->
              cut.links().stream().anyMatch(link -> link.source().equals(Link.CLIENTS))
                  ? ISOLATE
                  : CUT_REPLICATION;
          default -> null;
        });
  }
}
