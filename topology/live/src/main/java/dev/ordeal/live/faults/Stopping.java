package dev.ordeal.live.faults;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.time.Duration;

/** Stops a component cleanly: a machine or an agent by SIGTERM, a server by a fast shutdown. */
public final class Stopping {
  private static final Duration STOP_LIMIT = Duration.ofSeconds(60);

  private Stopping() {}

  /** Stops the component; healing starts it again. */
  public static AppliedFault apply(FaultTargets context, Fault.OnComponent fault)
      throws IOException, FaultUnavailable {
    NodeName host = fault.component().host();
    return switch (fault.component()) {
      case Component.Node _, Component.StoreMember _, Component.Proxy _ ->
          machine(context, fault, host);
      case Component.Agent _ -> {
        Processes processes = context.processes(host);
        String pid = processes.agent();
        var gone = stop(context, processes, pid, () -> processes.signal("TERM", pid));
        yield InjectedFault.lasting(context.world(), fault, "SIGTERM", gone, processes::startAgent);
      }
      case Component.Daemon daemon -> {
        Processes processes = context.processes(host);
        var running = processes.daemon(daemon.program());
        // After SIGTERM, PgBouncer would wait until all clients have disconnected.
        var gone =
            stop(context, processes, running.pid(), () -> processes.signal("INT", running.pid()));
        yield InjectedFault.lasting(
            context.world(), fault, "SIGINT", gone, running.healing(context));
      }
      case Component.Server _ -> {
        Processes processes = context.processes(host);
        String pid = processes.server();
        // SIGINT requests a fast shutdown from the postmaster.
        var gone = stop(context, processes, pid, () -> processes.signal("INT", pid));
        yield InjectedFault.momentary(
            context.world(), fault, "fast shutdown", gone, "the agent starts the server");
      }
      case Component.Postmaster _, Component.Replay _, Component.Checkpointer _ ->
          throw new FaultUnavailable(
              fault.component() + " can only be paused; target `server` instead");
      case Component.Guardian _ ->
          throw new FaultUnavailable(
              "a guardian cannot be stopped, only killed or paused: " + host);
      case Component.Backend _ ->
          throw new FaultUnavailable("a client backend cannot be stopped, only killed: " + host);
    };
  }

  /** Sends {@code request}, waits until the process is gone, and returns the check for that. */
  public static InjectedFault.Check stop(
      FaultTargets context, Processes processes, String pid, FaultTargets.Attempt request)
      throws IOException {
    InjectedFault.Check gone = Killing.goneFromNow(processes, pid);
    request.run();
    context.repeatUntilDone(
        STOP_LIMIT,
        () -> {
          if (gone.run().isEmpty()) {
            throw new IOException(
                "process " + pid + " did not stop within " + STOP_LIMIT.toSeconds() + " s");
          }
        });
    return gone;
  }

  private static AppliedFault machine(FaultTargets context, Fault fault, NodeName host) {
    MemberLifecycle life = MemberLifecycle.of(context, host);
    life.stop(STOP_LIMIT);
    return InjectedFault.lasting(
        context.world(), fault, "SIGTERM", () -> Killing.exited(life.machine()), life::start);
  }
}
