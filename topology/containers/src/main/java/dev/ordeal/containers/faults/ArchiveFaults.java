package dev.ordeal.containers.faults;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import java.io.IOException;
import java.util.Optional;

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
        runAtOnce(() -> reported(node, setting)),
        () -> control.reset("0", "the archive answers at once"));
  }

  private static Optional<String> reported(MemberContainer node, String setting)
      throws IOException {
    String state = new NodeProcesses(node).run("wal-archive", "state").output().strip();
    return InjectedFault.effectIf(
        state.equals(setting), "the archive command reports the setting " + setting);
  }

  /** Runs the check before the next step can stop the node; it is repeated only if it fails. */
  static InjectedFault.Check runAtOnce(InjectedFault.Check check) {
    try {
      Optional<String> effect = check.run();
      return effect.isPresent() ? () -> effect : check;
    } catch (IOException | RuntimeException e) {
      // The fault is in force, so it must be returned to be healed.
      return check;
    }
  }
}
