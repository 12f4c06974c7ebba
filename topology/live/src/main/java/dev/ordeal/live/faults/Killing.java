package dev.ordeal.live.faults;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.util.Optional;

/** Sends SIGKILL to a whole machine, or to single processes in a node's machine. */
public final class Killing {
  private static final String CLIENT_BACKEND =
      "select pid from pg_stat_activity where backend_type = 'client backend'"
          + " and application_name = 'ordeal' and pid <> pg_backend_pid()"
          + " order by backend_start, pid";

  private Killing() {}

  public static AppliedFault apply(FaultTargets context, Kill fault)
      throws IOException, FaultUnavailable {
    NodeName host = fault.component().host();
    return switch (fault.component()) {
      case Component.Node _, Component.StoreMember _, Component.Proxy _ ->
          machine(context, fault, host);
      case Component.Agent _ -> {
        Processes processes = context.processes(host);
        String pid = processes.agent();
        InjectedFault.Check gone = goneFromNow(processes, pid);
        processes.signal("KILL", pid);
        yield InjectedFault.lasting(context.world(), fault, "SIGKILL", gone, processes::startAgent);
      }
      case Component.Daemon daemon -> {
        Processes processes = context.processes(host);
        var running = processes.daemon(daemon.program());
        InjectedFault.Check gone = goneFromNow(processes, running.pid());
        processes.signal("KILL", running.pid());
        yield InjectedFault.lasting(
            context.world(), fault, "SIGKILL", gone, running.healing(context));
      }
      case Component.Server _ -> {
        Processes processes = context.processes(host);
        String pid = processes.server();
        InjectedFault.Check gone = goneFromNow(processes, pid);
        processes.signalServer("KILL", pid);
        yield InjectedFault.momentary(
            context.world(),
            fault,
            "SIGKILL to the postmaster and all its children",
            gone,
            "the agent starts the server");
      }
      case Component.Postmaster _, Component.Replay _, Component.Checkpointer _ ->
          throw new FaultUnavailable(
              fault.component() + " can only be paused; target `server` instead");
      case Component.Guardian _ -> {
        Processes processes = context.processes(host);
        String pid = processes.guardian();
        InjectedFault.Check gone = goneFromNow(processes, pid);
        processes.signal("KILL", pid);
        yield InjectedFault.momentary(
            context.world(), fault, "SIGKILL", gone, "the agent replaces the guardian");
      }
      case Component.Backend _ -> {
        Processes processes = context.processes(host);
        // Without a server there is no target, whereas a failed query leaves that unknown.
        processes.server();
        String pid =
            SuperuserSession.query(context, host, CLIENT_BACKEND)
                .orElseThrow(() -> new NoFaultTarget("no client backend runs on " + host));
        InjectedFault.Check gone = goneFromNow(processes, pid);
        processes.signal("KILL", pid);
        yield InjectedFault.momentary(
            context.world(),
            fault,
            "SIGKILL to a client backend",
            gone,
            "the server recovers from the crash");
      }
    };
  }

  private static AppliedFault machine(FaultTargets context, Fault fault, NodeName host) {
    MemberLifecycle life = MemberLifecycle.of(context, host);
    life.kill();
    return InjectedFault.lasting(
        context.world(), fault, "SIGKILL", () -> exited(life.machine()), life::start);
  }

  static Optional<String> exited(Machine machine) {
    return effectIf(
        machine.status().equals("exited"), "the machine of " + machine.name() + " has ended");
  }

  /** A machine that is restarted numbers its processes from 1 again. */
  static InjectedFault.Check goneFromNow(Processes processes, String pid) {
    String startedAt = processes.node().startedAt();
    return () ->
        processes.node().startedAt().equals(startedAt)
            ? gone(processes, pid)
            : Optional.of("the machine of " + processes.node().name() + " was restarted");
  }

  private static Optional<String> gone(Processes processes, String pid) throws IOException {
    return processes.runs(pid)
        ? Optional.empty()
        : Optional.of("process " + pid + " of " + processes.node().name() + " has ended");
  }
}
