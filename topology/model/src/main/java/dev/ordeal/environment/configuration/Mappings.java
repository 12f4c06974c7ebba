package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedNode.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Selects from YAML mappings and merges them. Nodes keep their positions. */
final class Mappings {
  private Mappings() {}

  /** The mapping under keys with dots in between; an empty one if there is none. */
  static Mapping at(Mapping parent, String path) {
    return parent.at(path).orElse(null) instanceof Mapping mapping
        ? mapping
        : new Mapping(parent.position(), List.of());
  }

  /** Without the keys in the mapping under {@code group} that are {@code unwanted}. */
  static Mapping without(Mapping root, String group, Predicate<String> unwanted) {
    return new Mapping(
        root.position(),
        root.entries().stream()
            .map(entry ->
                entry.key().text().equals(group) && entry.value() instanceof Mapping values
                    ? new LocatedNode.Entry(entry.key(), without(values, unwanted))
                    : entry)
            .toList());
  }

  static Mapping without(Mapping mapping, Predicate<String> unwanted) {
    return new Mapping(
        mapping.position(),
        mapping.entries().stream().filter(entry -> !unwanted.test(entry.key().text())).toList());
  }

  /** The keys of both at all levels, in the order of {@code first}, whose values win. */
  static Mapping merged(Mapping first, Mapping second) {
    return merged(first, second, true);
  }

  /** The same, but the values of {@code second} win. */
  static Mapping patched(Mapping first, Mapping second) {
    return merged(first, second, false);
  }

  private static Mapping merged(Mapping first, Mapping second, boolean firstWins) {
    List<LocatedNode.Entry> entries = new ArrayList<>();
    for (LocatedNode.Entry entry : first.entries()) {
      Optional<LocatedNode.Entry> other = second.entry(entry.key().text());
      LocatedNode otherValue = other.map(LocatedNode.Entry::value).orElse(null);
      if (entry.value() instanceof Mapping values && otherValue instanceof Mapping more) {
        entries.add(new LocatedNode.Entry(entry.key(), merged(values, more, firstWins)));
      } else {
        entries.add(firstWins ? entry : other.orElse(entry));
      }
    }
    entries.addAll(without(second, key -> first.entry(key).isPresent()).entries());
    return new Mapping(first.position(), entries);
  }
}
