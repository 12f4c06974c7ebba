package dev.ordeal.simulation;

import static dev.ordeal.environment.running.InjectedFault.effectIf;

import dev.ordeal.environment.fault.Cut;
import dev.ordeal.environment.fault.Fault;
import dev.ordeal.environment.fault.Reset;
import dev.ordeal.environment.fault.Slice;
import dev.ordeal.environment.fault.Slow;
import dev.ordeal.environment.fault.Throttle;
import dev.ordeal.environment.running.AppliedFault;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.InjectedFault;
import dev.ordeal.simulation.network.Network;
import java.util.Optional;

/** Injects link faults by changing the state of the network. */
final class LinkFaults {
  private LinkFaults() {}

  static AppliedFault cut(SimulatedCluster cluster, Cut fault) throws FaultUnavailable {
    boolean oneWay = fault.flows().stream().anyMatch(flow -> !flow.requests() || !flow.answers());
    if (fault.manner() == Cut.Manner.REFUSAL && oneWay) {
      throw new FaultUnavailable(
          "a one-way cut by refusal is not supported; cut both directions, or use `by: silence`");
    }
    Network network = cluster.network();
    network.cut(fault);
    String means =
        switch (fault.manner()) {
          case SILENCE -> "messages dropped";
          case REFUSAL -> "messages refused";
          case STALL -> "messages held back";
        };
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        means,
        () -> effectIf(fault.flows().stream().noneMatch(network::carries), "cut off"),
        () -> {
          network.heal(fault);
          return "messages pass again";
        });
  }

  static AppliedFault slow(SimulatedCluster cluster, Slow fault) {
    Network network = cluster.network();
    long latency = fault.latency().toNanos();
    long jitter = fault.jitter().toNanos();
    network.slow(fault.links(), latency, jitter, 1);
    return degraded(
        cluster,
        fault,
        "messages delayed",
        "delayed",
        () -> network.slow(fault.links(), latency, jitter, -1));
  }

  static AppliedFault throttle(SimulatedCluster cluster, Throttle fault) {
    Network network = cluster.network();
    network.throttle(fault.links(), fault.bytesPerSecond());
    return degraded(
        cluster, fault, "bandwidth limited", "limited", () -> network.throttle(fault.links(), 0));
  }

  static AppliedFault slice(SimulatedCluster cluster, Slice fault) {
    Network network = cluster.network();
    network.slice(fault.links(), fault.averageBytes(), fault.pause().toNanos());
    return degraded(
        cluster, fault, "messages split", "split", () -> network.slice(fault.links(), 0, 0));
  }

  static AppliedFault reset(SimulatedCluster cluster, Reset fault) {
    int count = cluster.network().reset(fault.links());
    return InjectedFault.momentary(
        cluster.world(),
        fault,
        "connections reset",
        () -> effectIf(count > 0, count + " connections were reset"),
        "nothing to heal: new connections work");
  }

  private static AppliedFault degraded(
      SimulatedCluster cluster, Fault fault, String means, String effect, Runnable removal) {
    return InjectedFault.lasting(
        cluster.world(),
        fault,
        means,
        () -> Optional.of(effect),
        () -> {
          removal.run();
          return "messages pass as before";
        });
  }
}
