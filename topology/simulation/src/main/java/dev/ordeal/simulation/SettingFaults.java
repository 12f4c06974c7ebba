package dev.ordeal.simulation;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.CutArchive;
import dev.ordeal.environment.fault.DisturbCalls;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.FillDisk;
import dev.ordeal.environment.fault.ForeignReceiver;
import dev.ordeal.environment.fault.Skew;
import dev.ordeal.environment.fault.SlowArchive;
import dev.ordeal.environment.fault.SlowDisk;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.environment.running.NoFaultTarget;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.ports.DisturbedCalls;
import dev.ordeal.simulation.postgres.ArchiveAccess;
import dev.ordeal.simulation.postgres.DataDisk;
import dev.ordeal.simulation.postgres.SimulatedServer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Faults that change how a server, a clock, the archive or an agent's calls behave until healed.
 */
final class SettingFaults {
  private SettingFaults() {}

  static AppliedFault fillDisk(SimulatedCluster cluster, FillDisk fault) {
    SimulatedNode node = cluster.node(fault.node());
    node.server().disk().fill(true);
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        "no space left",
        () -> effectIf(node.server().disk().isFilled(), "the disk is full"),
        () -> {
          node.server().disk().fill(false);
          return "space freed";
        });
  }

  static AppliedFault slowDisk(SimulatedCluster cluster, SlowDisk fault) throws FaultUnavailable {
    return switch (fault.component()) {
      case Component.Node(NodeName host) -> {
        DataDisk disk = cluster.node(host).server().disk();
        yield slowDisk(cluster, fault, disk::slow, disk::slowerFsyncNanos);
      }
      case Component.StoreMember(NodeName host) ->
          slowDisk(
              cluster,
              fault,
              nanos -> cluster.store().slowDisk(host, nanos),
              () -> cluster.store().slowerFsyncNanos(host));
      default -> throw new FaultUnavailable(fault.component() + " has no disk that can be slowed");
    };
  }

  private static AppliedFault slowDisk(
      SimulatedCluster cluster, SlowDisk fault, LongConsumer slow, LongSupplier slower) {
    slow.accept(fault.fsync().toNanos());
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        "longer fsync",
        () -> effectIf(slower.getAsLong() > 0, "every fsync takes longer"),
        () -> {
          slow.accept(0);
          return "fsync not slowed any more";
        });
  }

  static AppliedFault skew(SimulatedCluster cluster, Skew fault) {
    SimulatedNode node = cluster.node(fault.node());
    node.skew(fault.offset());
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        "wall clock changed",
        () -> effectIf(node.skew().equals(fault.offset()), "its clock is off"),
        () -> {
          node.skew(Duration.ZERO);
          return "its clock is correct again";
        });
  }

  static AppliedFault cutArchive(SimulatedCluster cluster, CutArchive fault)
      throws FaultUnavailable {
    var state = fault.hangs() ? ArchiveAccess.State.HANGING : ArchiveAccess.State.FAILING;
    return archive(cluster, fault, state, Duration.ZERO);
  }

  static AppliedFault slowArchive(SimulatedCluster cluster, SlowArchive fault)
      throws FaultUnavailable {
    return archive(cluster, fault, ArchiveAccess.State.WORKING, fault.delay());
  }

  private static AppliedFault archive(
      SimulatedCluster cluster, Fault.OnNode fault, ArchiveAccess.State state, Duration latency)
      throws FaultUnavailable {
    if (!cluster.plan().hasArchive()) {
      throw new FaultUnavailable("the environment has no WAL archive; set `archive: on`");
    }
    ArchiveAccess archive = cluster.node(fault.node()).server().archive();
    archive.set(state, latency);
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        "changed archive commands",
        () -> effectIf(archive.state() == state, "the archive commands behave as requested"),
        () -> {
          archive.set(ArchiveAccess.State.WORKING, Duration.ZERO);
          return "the archive answers at once";
        });
  }

  static AppliedFault foreignReceiver(SimulatedCluster cluster, ForeignReceiver fault)
      throws NoFaultTarget {
    SimulatedServer server = cluster.node(fault.node()).server();
    if (!server.runs()) {
      throw new NoFaultTarget("no server runs in " + fault.node());
    }
    Runnable end = server.foreignReceivers().start(fault.name());
    return new InjectedFault(
        cluster.world(),
        fault,
        "a replication client",
        () -> Optional.of("it streams as " + fault.name()),
        () -> {
          end.run();
          return "the receiver ends";
        },
        () -> server.foreignReceivers().has(fault.name()));
  }

  static AppliedFault disturbCalls(SimulatedCluster cluster, DisturbCalls fault) {
    DisturbedCalls calls = cluster.node(fault.node()).calls();
    Runnable end = fault.only().isPresent() ? calls.refuse(fault) : calls.disturb(fault.share());
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        "intercepted ports",
        () -> Optional.of("the calls of its agent are intercepted"),
        () -> {
          end.run();
          return "calls not disturbed any more";
        });
  }
}
