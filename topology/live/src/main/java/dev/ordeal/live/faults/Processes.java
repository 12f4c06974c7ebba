package dev.ordeal.live.faults;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.yaml.Scalars;
import java.io.IOException;
import java.time.Duration;

/**
 * Finds and signals single processes of a node's machine, by their process IDs in its own
 * namespace. A lookup that fails throws {@link IOException}, never {@link NoFaultTarget}: a
 * scenario may skip a fault without a target.
 */
public interface Processes {
  /** The machine in which they run. */
  Machine node();

  /**
   * The process ID of the agent.
   *
   * @throws NoFaultTarget when none runs
   */
  String agent() throws IOException, NoFaultTarget;

  /**
   * The process ID of the postmaster.
   *
   * @throws NoFaultTarget when none runs
   */
  String server() throws IOException, NoFaultTarget;

  /**
   * The process ID of the guardian.
   *
   * @throws NoFaultTarget when none runs
   */
  String guardian() throws IOException, NoFaultTarget;

  /**
   * @throws IOException when that is unknown
   */
  boolean runs(String pid) throws IOException;

  /** The state letter of a process, as {@code ps} shows it: T when it is stopped. */
  String state(String pid) throws IOException;

  void signal(String name, String pid) throws IOException;

  /** Sends KILL, STOP or CONT to the postmaster and all its children, or fails. */
  void signalServer(String name, String postmaster) throws IOException;

  /** Starts the agent again, which ended; does nothing if one runs. Returns a description. */
  String startAgent() throws IOException;

  /** A running program, and the way to start it again if it has ended. */
  record Restartable(String pid, FaultTargets.Attempt start) {
    InjectedFault.Healing healing(FaultTargets context) {
      return () -> {
        context.repeatUntilDone(Duration.ofSeconds(20), start);
        return "it runs whenever its node does";
      };
    }
  }

  /**
   * @throws NoFaultTarget when it does not run
   */
  default Restartable daemon(Component.Daemon.Program program)
      throws IOException, FaultUnavailable {
    throw new FaultUnavailable(
        "only Ordeal's own nodes have the target `" + Scalars.word(program) + "`");
  }
}
