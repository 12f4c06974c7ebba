package dev.ordeal.live.faults;

import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import java.io.IOException;
import java.util.Optional;

/**
 * Drops every packet on the member's links first, so that its peers do not see their connections
 * close, and then ends its processes.
 */
public final class PoweringOff {
  private PoweringOff() {}

  public static AppliedFault apply(FaultTargets context, PowerOff fault)
      throws IOException, FaultUnavailable {
    MemberNetwork.Isolation isolation = context.network().isolate(fault.node());
    MemberLifecycle life = MemberLifecycle.of(context, fault.node());
    boolean dropped;
    try {
      synchronized (life.machine()) {
        dropped = life.machine().dropUnsyncedWrites();
        life.powerOff();
      }
    } catch (RuntimeException e) {
      isolation.end(() -> "");
      throw e;
    }
    return InjectedFault.lasting(
        context.world(),
        fault,
        "packet drop, " + (dropped ? "loss of unsynced writes, " : "") + "then SIGKILL",
        () -> life.machine().status().equals("exited") ? isolation.observe() : Optional.empty(),
        () -> {
          context.probes().disconnect(fault.node());
          return isolation.end(life::start);
        });
  }
}
