package dev.ordeal.environment.fault;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.plan.DrillFault;
import java.util.Optional;

/** Which entry of an environment file permits a fault on a running cluster. */
public final class DrillPermission {
  private DrillPermission() {}

  /** Empty if no drill can do that. A cut that includes the clients isolates its nodes. */
  public static Optional<DrillFault> of(Fault fault) {
    return Optional.ofNullable(
        switch (fault) {
          case PowerOff _ -> DrillFault.POWER_OFF;
          case Kill(Component.Node _) -> DrillFault.KILL;
          case Kill(Component.Server _) -> DrillFault.KILL_SERVER;
          case Stop(Component.Node _), Stop(Component.Agent _) -> DrillFault.STOP;
          case Pause(Component.Node _) -> DrillFault.FREEZE;
          case Pause(Component.Agent _) -> DrillFault.FREEZE_AGENT;
          case Cut cut when cut.manner() == Cut.Manner.SILENCE ->
              cut.links().stream().anyMatch(link -> link.source().equals(Link.CLIENTS))
                  ? DrillFault.ISOLATE
                  : DrillFault.CUT_REPLICATION;
          case Drain _ -> DrillFault.DRAIN;
          case CutApi _ -> DrillFault.CUT_API;
          case StopOperator _ -> DrillFault.STOP_OPERATOR;
          default -> null;
        });
  }
}
