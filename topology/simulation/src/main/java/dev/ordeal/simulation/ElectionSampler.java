package dev.ordeal.simulation;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.LinkList;
import dev.ordeal.evidence.ElectionFacts;
import dev.ordeal.evidence.ElectionFacts.State;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.network.LinkState;
import dev.ordeal.simulation.postgres.SimulatedDataDirectory;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the facts of an election from the simulated components. It sends nothing and takes no time,
 * so a seed gives the same run with and without it.
 */
final class ElectionSampler {
  private final SimulatedCluster cluster;
  private final ElectionKeys keys;
  private final List<String> members;

  /** All but those to servers. */
  private final List<Link> links;

  ElectionSampler(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.keys = new ElectionKeys(cluster);
    this.members = cluster.plan().store().members().stream().map(NodeName::value).toList();
    this.links =
        LinkList.of(cluster.plan()).stream()
            .filter(link -> link.port() != ServicePorts.POSTGRESQL)
            .toList();
  }

  ElectionFacts sample() {
    List<String> primaries =
        cluster.nodes().stream()
            .filter(node -> node.server().isPrimary())
            .map(node -> node.name().value())
            .toList();
    SimulatedDataDirectory latest =
        cluster.nodes().stream()
            .map(node -> node.server().data())
            .max(
                Comparator.<SimulatedDataDirectory>comparingInt(data -> data.timelines().current())
                    .thenComparingInt(SimulatedDataDirectory::flushedTimeline)
                    .thenComparingLong(SimulatedDataDirectory::flushedTo))
            .orElseThrow();
    return new ElectionFacts(
        primaries,
        keys.settings(),
        keys.keys(),
        cluster.nodes().stream().map(node -> facts(node, latest, primaries.isEmpty())).toList());
  }

  private ElectionFacts.Node facts(
      SimulatedNode node, SimulatedDataDirectory latest, boolean withRows) {
    String name = node.name().value();
    SimulatedDataDirectory data = node.server().data();
    return new ElectionFacts.Node(
        name,
        state(node),
        nodes(peer -> between(name::equals, peer::equals).noneMatch(LinkState::hasFault)),
        nodes(source ->
            !cluster
                .network()
                .linkState(new Link(name, source, ServicePorts.POSTGRESQL))
                .hasFault()),
        cluster.plan().agent().canBePromoted(node.name()),
        new ElectionFacts.Wal(
            data.flushedTimeline(),
            data.flushedTo(),
            data.hasDivergedFrom(latest),
            withRows ? data.lastRows() : new TreeMap<>()));
  }

  private List<String> nodes(Predicate<String> wanted) {
    return cluster.plan().nodes().stream().map(NodeName::value).filter(wanted).toList();
  }

  private State state(SimulatedNode node) {
    Predicate<String> it = node.name().value()::equals;
    if (!node.isUp()
        || !node.hasAgent()
        || node.agentIsFrozen()
        || !node.server().data().hasCluster()
        || between(it, members::contains).allMatch(LinkState::isCut)) {
      return State.ABSENT;
    }
    boolean hasFault =
        node.server().hasFault()
            || node.calls().areDisturbed()
            || node.guardian().process().isFrozen()
            || between(it.or(members::contains), members::contains).anyMatch(LinkState::hasFault)
            || between(members::contains, it).anyMatch(LinkState::hasFault)
            || cluster.plan().store().members().stream()
                .anyMatch(member -> cluster.store().slowerFsyncNanos(member) > 0);
    return hasFault ? State.HINDERED : State.READY;
  }

  private Stream<LinkState> between(Predicate<String> source, Predicate<String> destination) {
    return links.stream()
        .filter(link -> source.test(link.source()) && destination.test(link.destination()))
        .map(cluster.network()::linkState);
  }
}
