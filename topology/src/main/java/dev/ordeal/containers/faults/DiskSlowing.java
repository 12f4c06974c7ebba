package dev.ordeal.containers.faults;

import static dev.ordeal.environment.InjectedFault.effectIf;

import dev.ordeal.environment.AppliedFault;
import dev.ordeal.environment.Component;
import dev.ordeal.environment.FaultUnavailable;
import dev.ordeal.environment.InjectedFault;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.util.Optional;

/**
 * Slows fsync by a preloaded library, which waits before each call for the time in a control file.
 */
final class DiskSlowing {
  private static final String CONTROL = "/run/ordeal/fsync-delay-ms";

  /** Times one synced write through the library that the server has loaded too. */
  private static final String CHECK =
      """
      set -e
      grep -q libslowfsync "/proc/$(server-pid)/maps"
      before=$(date +%s%N)
      LD_PRELOAD=/usr/lib/ordeal/libslowfsync.so \
        dd if=/dev/zero of=/run/ordeal/probe bs=512 count=1 conv=fsync status=none
      after=$(date +%s%N)
      rm -f /run/ordeal/probe
      echo $(( (after - before) / 1000000 ))
      """;

  private DiskSlowing() {}

  static AppliedFault apply(FaultContext context, SlowDisk fault)
      throws IOException, FaultUnavailable {
    context.requireOwnImages("slow fsync");
    return switch (fault.component()) {
      case Component.Node(NodeName host) -> ofNode(context, fault, host);
      case Component.StoreMember(NodeName host) -> StoreDiskSlowing.apply(context, fault, host);
      default -> throw new FaultUnavailable(fault.component() + " has no disk that can be slowed");
    };
  }

  private static AppliedFault ofNode(FaultContext context, SlowDisk fault, NodeName host)
      throws IOException {
    NodeProcesses processes = new NodeProcesses(context.container(host));
    processes.control(CONTROL, Long.toString(fault.fsync().toMillis()));
    return InjectedFault.lasting(
        context.world(),
        fault,
        "slowed fsync",
        () -> check(processes, fault.fsync().toMillis()),
        () -> {
          if (!processes.node().status().equals("running")) {
            processes.node().write(CONTROL, "0\n");
            return "the node is down; fsync is not slowed after the next start";
          }
          processes.remove(CONTROL);
          return "fsync not slowed any more";
        });
  }

  private static Optional<String> check(NodeProcesses processes, long minimum) {
    String answer = processes.run("bash", "-c", CHECK).output().strip();
    return effectIf(
        !answer.isEmpty() && Long.parseLong(answer) >= minimum,
        "a synced write took " + answer + " ms");
  }
}
