package dev.ordeal.simulation;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.fault.BrokenDisk;
import dev.ordeal.environment.fault.ChangeAddress;
import dev.ordeal.environment.fault.ConfigureAgent;
import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.CutArchive;
import dev.ordeal.environment.fault.CutDns;
import dev.ordeal.environment.fault.DeleteKeys;
import dev.ordeal.environment.fault.DisturbCalls;
import dev.ordeal.environment.fault.ExpireCertificate;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.FillDisk;
import dev.ordeal.environment.fault.ForeignReceiver;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.fault.LimitCpu;
import dev.ordeal.environment.fault.LimitMemory;
import dev.ordeal.environment.fault.Pause;
import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.fault.PromoteServer;
import dev.ordeal.environment.fault.Reset;
import dev.ordeal.environment.fault.Restart;
import dev.ordeal.environment.fault.RevokeAccess;
import dev.ordeal.environment.fault.RevokeLease;
import dev.ordeal.environment.fault.RotateCertificate;
import dev.ordeal.environment.fault.Skew;
import dev.ordeal.environment.fault.Slice;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.fault.SlowArchive;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.environment.fault.Stop;
import dev.ordeal.environment.fault.StoreSnapshot;
import dev.ordeal.environment.fault.Throttle;
import dev.ordeal.environment.fault.UserFault;
import dev.ordeal.environment.fault.Wipe;
import dev.ordeal.environment.fault.WriteKey;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Faults;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.HostPresence;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Injects all faults by changing the state of the simulated components. */
record SimulatedFaults(Supplier<SimulatedCluster> running) implements Faults {
  private static final Duration STOP_LIMIT = Duration.ofSeconds(60);
  private static final Duration PROMOTION_LIMIT = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  @Override
  public AppliedFault apply(Fault fault) throws FaultUnavailable {
    SimulatedCluster cluster = running.get();
    return switch (fault) {
      case PowerOff off -> powerOff(cluster, off);
      case Kill kill -> kill(cluster, kill);
      case Stop stop -> stop(cluster, stop);
      case Restart restart -> restart(cluster, restart);
      case Pause pause -> pause(cluster, pause);
      case Cut cut -> LinkFaults.cut(cluster, cut);
      case Slow slow -> LinkFaults.slow(cluster, slow);
      case Throttle throttle -> LinkFaults.throttle(cluster, throttle);
      case Slice slice -> LinkFaults.slice(cluster, slice);
      case Reset reset -> LinkFaults.reset(cluster, reset);
      case PromoteServer promote -> promote(cluster, promote);
      case RevokeLease revoke -> cluster.storeFaults().revoke(revoke);
      case DeleteKeys delete -> cluster.storeFaults().delete(delete);
      case WriteKey write -> cluster.storeFaults().write(write);
      case StoreSnapshot snapshot -> cluster.storeFaults().snapshot(snapshot);
      case Wipe wipe -> wipe(cluster, wipe);
      case CutArchive cut -> SettingFaults.cutArchive(cluster, cut);
      case SlowArchive slow -> SettingFaults.slowArchive(cluster, slow);
      case DisturbCalls calls -> SettingFaults.disturbCalls(cluster, calls);
      case ForeignReceiver receiver -> SettingFaults.foreignReceiver(cluster, receiver);
      case Fault.OnKubernetes _ -> throw new FaultUnavailable("Kubernetes cannot be simulated");
      case FillDisk fill -> SettingFaults.fillDisk(cluster, fill);
      case SlowDisk slow -> SettingFaults.slowDisk(cluster, slow);
      case Skew skew -> SettingFaults.skew(cluster, skew);
      case ExpireCertificate _,
          RotateCertificate _,
          RevokeAccess _,
          UserFault _,
          BrokenDisk _,
          LimitCpu _,
          LimitMemory _,
          CutDns _,
          ChangeAddress _,
          ConfigureAgent _ ->
          throw new FaultUnavailable(
              fault.yamlName() + " cannot be simulated; run the scenario in containers");
    };
  }

  private static AppliedFault powerOff(SimulatedCluster cluster, PowerOff fault) {
    if (cluster.plan().store().members().contains(fault.node())) {
      return powerOffMember(cluster, fault);
    }
    SimulatedNode node = cluster.node(fault.node());
    node.losePower();
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        "no answers, memory lost",
        () ->
            effectIf(
                node.presence(ServicePorts.POSTGRESQL) == HostPresence.SILENT, node + " is silent"),
        () -> {
          node.boot();
          return "started with its disk";
        });
  }

  private static AppliedFault powerOffMember(SimulatedCluster cluster, PowerOff fault) {
    NodeName member = fault.node();
    cluster.store().losePower(member);
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        "no answers, memory lost",
        () ->
            effectIf(
                cluster.store().presence(member) == HostPresence.SILENT, member + " is silent"),
        () -> {
          cluster.store().start(member);
          return "started with its disk";
        });
  }

  private static AppliedFault kill(SimulatedCluster cluster, Kill fault) throws FaultUnavailable {
    if (fault.component() instanceof Component.Backend(var host)) {
      if (!cluster.node(host).server().killBackend()) {
        throw new NoFaultTarget("no client backend runs on " + host);
      }
      return InjectedFault.momentary(
          cluster.world(),
          fault,
          "SIGKILL to a client backend",
          () -> Optional.of(fault.component() + " has ended"),
          "the server recovers from the crash");
    }
    SimulatedPart part = partToStop(cluster, fault.component());
    part.kill().run();
    return ended(cluster, fault, part, "SIGKILL", "the agent starts it again");
  }

  private static AppliedFault wipe(SimulatedCluster cluster, Wipe fault) throws FaultUnavailable {
    if (!(fault.component() instanceof Component.Node(NodeName host))) {
      throw new FaultUnavailable(
          "`wipe` of a store member cannot be simulated; run the scenario in containers");
    }
    SimulatedPart part = SimulatedPart.of(cluster, fault.component());
    part.kill().run();
    cluster.node(host).server().data().empty();
    cluster.node(host).server().disk().saveRecord(Optional.empty());
    return ended(cluster, fault, part, "SIGKILL, then deletion", "");
  }

  private static AppliedFault stop(SimulatedCluster cluster, Stop fault) throws FaultUnavailable {
    SimulatedPart part = partToStop(cluster, fault.component());
    awaitStop(cluster, part);
    String means = fault.component() instanceof Component.Server ? "fast shutdown" : "SIGTERM";
    return ended(cluster, fault, part, means, "the agent starts the server");
  }

  /** Processes of a node must run; a store member or the proxy may already be down. */
  private static SimulatedPart partToStop(SimulatedCluster cluster, Component component)
      throws FaultUnavailable {
    SimulatedPart part = SimulatedPart.of(cluster, component);
    boolean isProcess =
        component instanceof Component.Server
            || component instanceof Component.Agent
            || component instanceof Component.Guardian;
    if (isProcess && part.is(HostPresence.CLOSED)) {
      throw new NoFaultTarget(component + " does not run");
    }
    return part;
  }

  private static void awaitStop(SimulatedCluster cluster, SimulatedPart part) {
    Mailbox<Boolean> stopped = cluster.world().mailbox();
    part.stop().accept(() -> stopped.put(true));
    if (stopped.take(STOP_LIMIT).isEmpty()) {
      part.kill().run();
    }
  }

  /** The fault of a part that has ended; {@code restart} describes how its agent restarts it. */
  private static AppliedFault ended(
      SimulatedCluster cluster,
      Fault.OnComponent fault,
      SimulatedPart part,
      String means,
      String restart) {
    String effect = fault.component() + " has ended";
    if (part.start().isEmpty()) {
      return InjectedFault.momentary(
          cluster.world(), fault, means, () -> Optional.of(effect), restart);
    }
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        means,
        () -> effectIf(part.is(HostPresence.CLOSED), effect),
        () -> {
          part.start().get().run();
          return "started";
        });
  }

  private static AppliedFault restart(SimulatedCluster cluster, Restart fault)
      throws FaultUnavailable {
    if (fault.component() instanceof Component.Server) {
      throw new FaultUnavailable(
          "`restart` cannot target a server: its agent decides when it starts; use"
              + " `restart-server`");
    }
    SimulatedPart part = SimulatedPart.of(cluster, fault.component());
    awaitStop(cluster, part);
    boolean[] started = {false};
    Runnable start =
        () -> {
          if (!started[0]) {
            started[0] = true;
            part.start().ifPresent(Runnable::run);
          }
        };
    cluster.world().after(fault.down().toNanos(), start);
    return new InjectedFault(
        cluster.world(),
        fault,
        "SIGTERM, a start after " + DurationText.of(fault.down()),
        () -> Optional.of(fault.component() + " was stopped"),
        () -> {
          start.run();
          return "started early";
        },
        () -> !started[0]);
  }

  private static AppliedFault pause(SimulatedCluster cluster, Pause fault) throws FaultUnavailable {
    SimulatedPart part = SimulatedPart.of(cluster, fault.component());
    if (!part.is(HostPresence.LISTENING)) {
      throw new NoFaultTarget(fault.component() + " does not run, so it cannot be paused");
    }
    part.freeze().run();
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        "no CPU time",
        () -> effectIf(part.is(HostPresence.SILENT), fault.component() + " is silent"),
        () -> {
          part.thaw().run();
          return "resumed";
        });
  }

  private static AppliedFault promote(SimulatedCluster cluster, PromoteServer fault)
      throws FaultUnavailable {
    SimulatedNode node = cluster.node(fault.node());
    if (!node.server().runs() || !node.server().acceptsConnections() || node.server().isPrimary()) {
      throw new NoFaultTarget(fault.node() + " is not a running replica");
    }
    node.server().promote();
    Moment end = cluster.world().monotonic().plus(PROMOTION_LIMIT);
    while (!node.server().isPrimary() && cluster.world().monotonic().isBefore(end)) {
      cluster.world().sleep(POLL_INTERVAL);
    }
    boolean promoted = node.server().isPrimary();
    return InjectedFault.momentary(
        cluster.world(),
        fault,
        "pg_promote()",
        () -> effectIf(promoted, fault.node() + " left recovery"),
        "for the agents to repair");
  }
}
