package dev.ordeal.containers.faults;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import java.io.IOException;

/** Changes the behaviour of a node's {@code wal-archive} by a control file. */
final class ArchiveFaults {
  private static final String CONTROL = "/run/ordeal/archive-fault";

  private ArchiveFaults() {}

  /**
   * @param setting {@code fail}, {@code hang}, or a delay in seconds
   */
  static AppliedFault apply(FaultContext context, Fault.OnNode fault, String setting)
      throws IOException, FaultUnavailable {
    MemberContainer node = context.machine(fault.node());
    var control = new FaultControlFile(node, CONTROL);
    control.write(setting);
    return InjectedFault.lasting(
        context.world(),
        fault,
        "control file of the archive command",
        () ->
            InjectedFault.effectIf(
                new NodeProcesses(node)
                    .run("wal-archive", "state")
                    .output()
                    .strip()
                    .equals(setting),
                "the archive command reports the setting " + setting),
        () -> control.reset("0", "the archive answers at once"));
  }
}
