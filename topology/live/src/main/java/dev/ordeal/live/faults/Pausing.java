package dev.ordeal.live.faults;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.evidence.Reach;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Pauses a machine by the cgroup freezer; an agent, a guardian, a startup process, or a postmaster
 * with or without its children by SIGSTOP.
 */
public final class Pausing {
  private static final Duration PROBE_LIMIT = Duration.ofMillis(400);
  private static final Duration THAW_LIMIT = Duration.ofSeconds(20);
  private static final String GONE = "the process has ended; there is nothing to resume";

  private static final String CHECKPOINTER =
      "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'";
  private static final String STARTUP_PROCESS =
      "select pid from pg_stat_activity where backend_type = 'startup'";

  private Pausing() {}

  public static AppliedFault apply(FaultTargets context, Pause fault)
      throws IOException, FaultUnavailable {
    NodeName host = fault.component().host();
    return switch (fault.component()) {
      case Component.Node _, Component.StoreMember _, Component.Proxy _ ->
          machine(context, fault, host);
      case Component.Agent _ -> {
        Processes processes = context.processes(host);
        String pid = processes.agent();
        processes.signal("STOP", pid);
        yield InjectedFault.lasting(
            context.world(),
            fault,
            "SIGSTOP",
            () -> silent(context.probes().agent(host, PROBE_LIMIT).reach(), processes, pid),
            () -> resume(context, processes, pid));
      }
      case Component.Server _ -> {
        Processes processes = context.processes(host);
        String pid = processes.server();
        processes.signalServer("STOP", pid);
        yield InjectedFault.lasting(
            context.world(),
            fault,
            "SIGSTOP to the postmaster and all its children",
            () ->
                effectIf(
                    context.probes().server(host, PROBE_LIMIT).reach() == Reach.SILENT,
                    "the server does not answer"),
            () -> resume(context, processes, pid, () -> processes.signalServer("CONT", pid)));
      }
      case Component.Postmaster _ -> {
        Processes processes = context.processes(host);
        yield process(
            context, fault, "SIGSTOP to the postmaster alone", processes, processes.server());
      }
      case Component.Checkpointer _ -> {
        Processes processes = context.processes(host);
        processes.server();
        String pid =
            SuperuserSession.query(context, host, CHECKPOINTER)
                .orElseThrow(() -> new NoFaultTarget(host + " has no checkpointer"));
        yield process(context, fault, "SIGSTOP to the checkpointer", processes, pid);
      }
      case Component.Replay _ -> {
        Processes processes = context.processes(host);
        processes.server();
        String pid =
            SuperuserSession.query(context, host, STARTUP_PROCESS)
                .orElseThrow(() -> new NoFaultTarget(host + " is not a running replica"));
        yield process(context, fault, "SIGSTOP to the startup process", processes, pid);
      }
      case Component.Guardian _ -> {
        Processes processes = context.processes(host);
        yield process(context, fault, "SIGSTOP", processes, processes.guardian());
      }
      case Component.Daemon daemon -> {
        Processes processes = context.processes(host);
        yield process(
            context, fault, "SIGSTOP", processes, processes.daemon(daemon.program()).pid());
      }
      case Component.Backend _ ->
          throw new FaultUnavailable(
              "a client backend cannot be paused alone: " + host + "; target `server` instead");
    };
  }

  private static AppliedFault process(
      FaultTargets context, Pause fault, String means, Processes processes, String pid)
      throws IOException {
    processes.signal("STOP", pid);
    return InjectedFault.lasting(
        context.world(),
        fault,
        means,
        () -> stopped(processes, pid),
        () -> resume(context, processes, pid));
  }

  /**
   * An agent that was paused while it started does not listen yet, so the state of its process
   * decides.
   */
  private static Optional<String> silent(Reach reach, Processes processes, String pid)
      throws IOException {
    return reach == Reach.REFUSED && processes.runs(pid)
        ? stopped(processes, pid)
        : effectIf(reach == Reach.SILENT, "the agent does not answer");
  }

  /**
   * A process that was replaced meanwhile counts as stopped: only that makes its agent replace it.
   */
  private static Optional<String> stopped(Processes processes, String pid) throws IOException {
    if (!processes.runs(pid)) {
      return Optional.of("process " + pid + " has been replaced");
    }
    return effectIf(processes.state(pid).equals("T"), "process " + pid + " is stopped");
  }

  private static String resume(FaultTargets context, Processes processes, String pid)
      throws IOException {
    return resume(context, processes, pid, () -> processes.signal("CONT", pid));
  }

  /**
   * A process that was killed meanwhile, even during this call, needs no SIGCONT. A paused machine
   * runs no command, so the signal waits until that is resumed.
   */
  private static String resume(
      FaultTargets context, Processes processes, String pid, FaultTargets.Attempt signal)
      throws IOException {
    Machine node = processes.node();
    context.repeatUntilDone(
        THAW_LIMIT,
        () -> {
          if (node.status().equals("paused")) {
            throw new IOException(
                "could not send SIGCONT while " + node.name() + " is paused; heal the node first");
          }
        });
    if (!node.status().equals("running")) {
      return GONE;
    }
    try {
      signal.run();
      return "SIGCONT";
    } catch (IOException e) {
      if (processes.runs(pid)) {
        throw e;
      }
      return GONE;
    }
  }

  private static AppliedFault machine(FaultTargets context, Pause fault, NodeName host) {
    Machine machine = context.machine(host);
    machine.pause();
    return InjectedFault.lasting(
        context.world(),
        fault,
        "freezer",
        () ->
            machine.status().equals("paused")
                ? Optional.of("every process of " + host + " is frozen")
                : Optional.empty(),
        () -> {
          machine.resume();
          return "thawed";
        });
  }
}
