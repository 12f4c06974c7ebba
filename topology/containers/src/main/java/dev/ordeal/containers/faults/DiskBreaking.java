package dev.ordeal.containers.faults;

import dev.ordeal.containers.engine.BlockDisk;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.fault.BrokenDisk;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.live.faults.MemberLifecycle;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Freezes or shuts down a member's file system. Both end when the whole member is stopped. */
final class DiskBreaking {
  private DiskBreaking() {}

  static AppliedFault apply(FaultContext context, BrokenDisk fault) throws FaultUnavailable {
    MemberContainer member = context.machine(fault.component().host());
    BlockDisk disk =
        member.disk().orElseThrow(() -> new FaultUnavailable(member.name() + " has no disk"));
    if (!member.status().equals("running")) {
      throw new NoFaultTarget(member.name() + " is not running");
    }
    BooleanSupplier lasts =
        disk.begin(fault.hangs() ? BlockDisk.State.FROZEN : BlockDisk.State.FAILED)
            .orElseThrow(
                () -> new NoFaultTarget("the disk of " + member.name() + " has a fault already"));
    // Checked at once, because the next step may end the fault.
    Optional<String> seen =
        fault.hangs()
            ? InjectedFault.effectIf(disk.probe().equals("blocked"), "a write blocks")
            : InjectedFault.effectIf(
                disk.probe().equals("EIO"), "a write failed: Input/output error");
    return new InjectedFault(
        context.world(),
        fault,
        fault.hangs() ? "file system frozen" : "file system shut down",
        () -> seen,
        () -> {
          // A power loss meanwhile must not be undone by the start.
          synchronized (member) {
            if (!lasts.getAsBoolean()) {
              return "ended with the member";
            }
            if (fault.hangs()) {
              disk.thaw();
              return "file system thawed";
            }
            MemberLifecycle life = MemberLifecycle.of(context, member.name());
            life.kill();
            return life.start() + " again, without its unsynced writes";
          }
        },
        lasts);
  }
}
