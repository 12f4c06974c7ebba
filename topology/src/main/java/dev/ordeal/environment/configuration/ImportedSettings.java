package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;

/**
 * What was imported from one configuration file: settings under the keys of environment files, each
 * with its position in the configuration file, and what a user should know about the rest.
 */
final class ImportedSettings {
  private final Position start;
  private final SequencedMap<String, LocatedNode> settings = new LinkedHashMap<>();
  private final SequencedMap<String, String> taken = new LinkedHashMap<>();
  private final SequencedSet<String> replaced = new LinkedHashSet<>();
  private final SequencedSet<String> ignored = new LinkedHashSet<>();

  /**
   * @param start where the configuration file begins
   */
  ImportedSettings(Position start) {
    this.start = start;
  }

  /**
   * Imports a setting.
   *
   * @param path its keys in an environment file, {@code agent.ttl}
   * @param description the setting as the configuration file names it; empty if another one covers
   *     it
   */
  void take(String path, LocatedNode value, String description) {
    settings.put(path, value);
    taken.put(path, description);
  }

  /** The same for a scalar. */
  void take(String path, Position position, String value, String description) {
    take(path, new LocatedNode.Scalar(position, value, true), description);
  }

  /** Notes names for which Ordeal has values of its own. */
  void replace(Collection<String> names) {
    replaced.addAll(names);
  }

  /** Notes names without a counterpart in Ordeal's environments. */
  void ignore(Collection<String> names) {
    ignored.addAll(names);
  }

  /** The settings as part of an environment file. */
  LocatedNode.Mapping settings() {
    return inner("");
  }

  private LocatedNode.Mapping inner(String prefix) {
    SequencedMap<String, LocatedNode> values = new LinkedHashMap<>();
    settings.forEach((path, value) -> {
      if (path.startsWith(prefix)) {
        String key = path.substring(prefix.length());
        int end = key.indexOf('.');
        if (end < 0) {
          values.put(key, value);
        } else {
          String group = key.substring(0, end);
          values.computeIfAbsent(group, _ -> inner(prefix + group + "."));
        }
      }
    });
    List<LocatedNode.Entry> entries = new ArrayList<>();
    values.forEach((key, value) ->
        entries.add(
            new LocatedNode.Entry(new LocatedNode.Scalar(value.position(), key, false), value)));
    return new LocatedNode.Mapping(start, entries);
  }

  /**
   * At most three lines: what was imported, replaced and ignored.
   *
   * @param environment the environment file, whose own keys win
   */
  List<String> notes(LocatedNode.Mapping environment) {
    List<String> lines = new ArrayList<>();
    add(
        lines,
        "imported",
        taken.entrySet().stream()
            .filter(entry -> !entry.getValue().isEmpty() && !has(environment, entry.getKey()))
            .map(Map.Entry::getValue)
            .toList());
    add(lines, "replaced by Ordeal's own", replaced);
    add(lines, "ignored", ignored);
    return lines;
  }

  private void add(List<String> lines, String what, Collection<String> names) {
    if (!names.isEmpty()) {
      lines.add(start.file() + ": " + what + ": " + String.join(", ", names));
    }
  }

  /** Whether {@code environment} sets the value itself; mappings are merged. */
  private static boolean has(LocatedNode.Mapping environment, String path) {
    return environment.at(path).filter(node -> !(node instanceof LocatedNode.Mapping)).isPresent();
  }
}
