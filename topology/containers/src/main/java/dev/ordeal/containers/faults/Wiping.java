package dev.ordeal.containers.faults;

import dev.ordeal.containers.engine.BlockDisk;
import dev.ordeal.environment.fault.Wipe;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.live.faults.MemberLifecycle;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Kills a member and deletes its data. */
final class Wiping {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final FaultContext context;
  private final Set<NodeName> withoutData = new HashSet<>();

  /** The members that have not started since the whole store lost its data. */
  private final Set<NodeName> founders = new HashSet<>();

  Wiping(FaultContext context) {
    this.context = context;
  }

  AppliedFault apply(Wipe fault) throws IOException, FaultUnavailable {
    NodeName member = fault.component().host();
    boolean isNode = context.plan().nodes().contains(member);
    MemberLifecycle life = MemberLifecycle.of(context, member);
    life.kill();
    if (isNode) {
      ExecAnswer deleted =
          context.execOnVolume(
              member,
              LIMIT,
              "find",
              context.volumeFolder().apply(member),
              "-mindepth",
              "1",
              "-delete");
      if (!deleted.ok()) {
        life.start();
        throw new IOException(deleted.describe());
      }
      context.machine(member).disk().ifPresent(BlockDisk::sync);
    } else {
      context.machine(member).markFresh();
      noteWiped(member);
    }
    return InjectedFault.lasting(
        context.world(),
        fault,
        "SIGKILL, then deletion",
        () ->
            InjectedFault.effectIf(
                life.machine().status().equals("exited"),
                "the container has ended, and its data is gone"),
        () -> {
          if (!isNode) {
            context.repeatUntilDone(LIMIT, () -> readmit(life.machine()));
            noteReturned(member);
          }
          return life.start() + " without data";
        });
  }

  private void readmit(Machine member) throws IOException {
    boolean joins =
        context.store().readmit(member.name(), isFounder(member.name()), Duration.ofSeconds(5));
    member.write("/var/lib/ordeal/joins", joins ? "existing" : "new");
  }

  private synchronized void noteWiped(NodeName member) {
    withoutData.add(member);
    if (withoutData.containsAll(context.plan().store().members())) {
      founders.addAll(withoutData);
    }
  }

  private synchronized void noteReturned(NodeName member) {
    withoutData.remove(member);
    founders.remove(member);
  }

  private synchronized boolean isFounder(NodeName member) {
    return founders.contains(member);
  }
}
