package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells which keys an environment file sets itself, as opposed to those imported from the
 * configuration files that it names.
 */
record WrittenEnvironment(LocatedNode.Mapping root) {
  /** Whether it has a value under keys with dots in between; mappings are merged instead. */
  boolean sets(String path) {
    return root.at(path).filter(node -> !(node instanceof LocatedNode.Mapping)).isPresent();
  }

  /** The text of the scalar under {@code path}. */
  Optional<String> text(String path) {
    return root.at(path).orElse(null) instanceof LocatedNode.Scalar scalar
        ? Optional.of(scalar.text())
        : Optional.empty();
  }

  /** The kind of store that it names, or etcd if it has settings that suit only that one. */
  Optional<String> storeKind() {
    boolean configuresEtcd =
        Stream.of("store.heartbeat", "store.election-timeout", "store.pre-vote", "versions.etcd")
                .anyMatch(this::sets)
            || Stream.of("store.image", "store.members")
                .flatMap(path -> root.at(path).stream())
                .anyMatch(value -> PatroniYaml.joined(value).contains("etcd"));
    return text("store.kind").or(() -> Optional.of("etcd").filter(_ -> configuresEtcd));
  }

  /** Whether it has {@code pooler}, and does not switch it off. */
  boolean addsPooler() {
    return root.at("pooler")
        .filter(value -> Scalars.SWITCH.read(value, new Problems()).orElse(true))
        .isPresent();
  }

  /** The keys of the mapping under {@code path}. */
  Set<String> keysOf(String path) {
    return entries(root.at(path)).map(entry -> entry.key().text()).collect(Collectors.toSet());
  }

  /** The names of the tags that any node has. */
  Set<String> tags() {
    return entries(root.at("agent.tags"))
        .flatMap(node -> entries(Optional.of(node.value())))
        .map(tag -> tag.key().text())
        .collect(Collectors.toSet());
  }

  private static Stream<LocatedNode.Entry> entries(Optional<LocatedNode> node) {
    return node.orElse(null) instanceof LocatedNode.Mapping mapping
        ? mapping.entries().stream()
        : Stream.empty();
  }

  /** The names that the nodes have, unless the proxy's file decides on another number. */
  List<String> nodesOrDefaults() {
    return nodes().isEmpty()
        ? IntStream.rangeClosed(1, Math.clamp(nodeCount().orElse(3), 1, 99))
            .mapToObj(i -> "node" + i)
            .toList()
        : nodes();
  }

  /** The names of the nodes; none if it only has their number. */
  List<String> nodes() {
    return root.at("nodes").orElse(null) instanceof LocatedNode.Sequence names
        ? names.items().stream()
            .filter(LocatedNode.Scalar.class::isInstance)
            .map(name -> ((LocatedNode.Scalar) name).text())
            .toList()
        : List.of();
  }

  /** The number of nodes, if it sets them. */
  Optional<Integer> nodeCount() {
    return text("nodes")
        .filter(count -> count.matches("\\d{1,9}"))
        .map(Integer::parseInt)
        .or(() -> Optional.of(nodes().size()).filter(count -> count > 0));
  }
}
