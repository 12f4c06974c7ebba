package dev.ordeal.live.probes;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Remembers which members have ever given each sensor a usable answer. The silence of any other
 * target says nothing about its health.
 */
final class AnsweringTargets {
  private final EnvironmentPlan plan;
  private final Set<Target> seen = ConcurrentHashMap.newKeySet();

  private record Target(Sensor sensor, NodeName member) {}

  AnsweringTargets(EnvironmentPlan plan) {
    this.plan = plan;
  }

  void answered(Sensor sensor, NodeName target) {
    seen.add(new Target(sensor, target));
  }

  boolean canSee(Sensor sensor, NodeName target) {
    return switch (sensor) {
      case AGENT, STORE, PROXY ->
          plan.offers(Capability.FULL_ACCESS) || seen.contains(new Target(sensor, target));
      case SERVER, COMMIT, LEADER_KEY, ADDRESS -> true;
    };
  }

  /** One line for each thing that cannot be observed, with the consequence. */
  List<String> notes(LeaderSource source) {
    List<String> notes = new ArrayList<>();
    // Kubernetes reports the leader and the route, and the agents have no store of their own there.
    if (plan.offers(Capability.KUBERNETES)) {
      return notes;
    }
    if (source != LeaderSource.STORE) {
      notes.add(
          "the leader key cannot be read, so the leader is %s; the phases detection, election and promotion are unknown"
              .formatted(
                  source == LeaderSource.AGENTS
                      ? "the node whose agent reports it"
                      : "the primary on the highest timeline"));
    }
    note(
        notes,
        Sensor.STORE,
        plan.store().members(),
        "the store cannot be probed through %s, so its availability is unknown");
    note(
        notes,
        Sensor.AGENT,
        plan.nodes(),
        "no REST API answers on %s, so reads-misrouted cannot be judged");
    if (plan.proxyNames().stream().noneMatch(proxy -> canSee(Sensor.PROXY, proxy))) {
      note(
          notes,
          Sensor.PROXY,
          plan.proxyNames(),
          "no statistics can be read from %s, so the phases routing and client are unknown");
    }
    return notes;
  }

  private void note(List<String> notes, Sensor sensor, List<NodeName> targets, String format) {
    String unseen =
        targets.stream()
            .filter(target -> !canSee(sensor, target))
            .map(NodeName::value)
            .collect(Collectors.joining(", "));
    if (!unseen.isEmpty()) {
      notes.add(format.replace("%s", unseen));
    }
  }
}
