package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What was imported from one configuration file: settings under the keys of environment files, each
 * with its position in the configuration file, and what a user should know about the rest.
 */
final class ImportedSettings {
  private final Position start;
  private final SequencedMap<String, LocatedNode> settings = new LinkedHashMap<>();
  private final SequencedMap<String, String> taken = new LinkedHashMap<>();
  private final SequencedMap<String, SequencedSet<String>> others = new LinkedHashMap<>();
  private final Set<String> readings = new HashSet<>();
  private Optional<ImportedProxy> proxy = Optional.empty();
  private final List<String> warnings = new ArrayList<>();

  /**
   * @param start where the configuration file begins
   */
  ImportedSettings(Position start) {
    this.start = start;
    replace(List.of());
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

  /** Imports a proxy's file, which has its settings itself. */
  void take(ImportedProxy file) {
    proxy = Optional.of(file);
  }

  /** Names a setting of that file, unless the environment file sets {@code path}. */
  void describe(String path, String description) {
    taken.put(path, description);
  }

  /** Notes names for which Ordeal has values of its own. */
  void replace(Collection<String> names) {
    add("replaced by Ordeal's own", names);
  }

  /** Adds a line that comes before the others. */
  void note(String warning) {
    warnings.add(start.file() + ": " + warning);
  }

  /** Notes names without a counterpart in Ordeal's environments. */
  void ignore(Collection<String> names) {
    add("ignored", names);
  }

  /** Like {@link #add}, for a note on how the file was read, which matters even if nothing runs. */
  void interpret(String heading, Collection<String> names) {
    readings.add(heading);
    add(heading, names);
  }

  /** Adds {@code names} to the note on the copy that begins with {@code heading}. */
  void add(String heading, Collection<String> names) {
    others.computeIfAbsent(heading, _ -> new LinkedHashSet<>()).addAll(names);
  }

  Optional<ImportedProxy> proxy() {
    return proxy;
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
   * Notes one line for what was imported, and one for each other heading.
   *
   * @param environment the environment file, whose own keys win
   */
  void report(WrittenEnvironment environment, Problems problems) {
    warnings.forEach(problems::note);
    add(
        problems::note,
        "imported",
        taken.entrySet().stream()
            .filter(entry -> !entry.getValue().isEmpty() && !environment.sets(entry.getKey()))
            .map(Map.Entry::getValue)
            .toList());
    others.forEach((heading, names) ->
        add(readings.contains(heading) ? problems::note : problems::noteOnCopy, heading, names));
  }

  private void add(Consumer<String> lines, String what, Collection<String> names) {
    if (!names.isEmpty()) {
      lines.accept(start.file() + ": " + what + ": " + String.join(", ", names));
    }
  }
}
