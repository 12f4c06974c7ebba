package dev.ordeal.live.kubernetes;

import dev.ordeal.environment.plan.DrillFault;
import java.util.List;

/** The faults that exist on Kubernetes, and what each one does there. */
final class PodRisks {
  static final List<DrillFault> POSSIBLE =
      List.of(
          DrillFault.STOP,
          DrillFault.KILL,
          DrillFault.KILL_SERVER,
          DrillFault.DRAIN,
          DrillFault.POWER_OFF,
          DrillFault.ISOLATE,
          DrillFault.CUT_API,
          DrillFault.STOP_OPERATOR,
          DrillFault.SWITCHOVER,
          DrillFault.ROLLING_RESTART);

  private PodRisks() {}

  static String of(DrillFault fault) {
    return switch (fault) {
      case STOP -> "a pod is deleted with its grace period; all its sessions end";
      case KILL ->
          "all processes of a pod's database container are killed; commits that no replica has may"
              + " be lost";
      case POWER_OFF ->
          "a Kubernetes node fails with all its pods, also those of others; commits that no replica"
              + " has may be lost";
      case ISOLATE -> "a pod is cut off from everything; commits that no replica has are lost";
      default -> fault.risk();
    };
  }

  /** Whether the built-in method is over at once, so that there is nothing to undo. */
  static boolean isMomentary(DrillFault fault) {
    return fault.isOperation()
        || List.of(DrillFault.STOP, DrillFault.KILL, DrillFault.KILL_SERVER).contains(fault);
  }
}
