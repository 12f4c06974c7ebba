package dev.ordeal.environment.configuration;

import dev.ordeal.evidence.Sha256;
import dev.ordeal.yaml.JsonWriter;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Puts the settings of the configuration files that an environment file names in their place. The
 * environment file's own keys win.
 */
public final class ConfigurationFiles {
  /** The key beside the settings of the agent and the proxy. */
  public static final String KEY = "configuration-file";

  private static final String AGENT = "agent";
  private static final List<String> GROUPS = List.of(AGENT, "proxy");

  private ConfigurationFiles() {}

  /**
   * The environment with the settings of the files that it names; they keep their positions in
   * these files.
   *
   * @param environment the root of an environment file
   * @param problems receives notes on what was imported, too
   */
  public static LocatedNode merged(LocatedNode environment, Problems problems) {
    if (!(environment instanceof LocatedNode.Mapping written)) {
      return environment;
    }
    LocatedNode.Mapping merged = written;
    for (String group : GROUPS) {
      Optional<LocatedNode> path = path(written, group);
      if (path.isPresent()) {
        merged = without(merged, group, KEY);
        Optional<ImportedSettings> imported = imported(written, group, path.get(), problems);
        if (imported.isPresent()) {
          imported.get().notes(written).forEach(problems::note);
          merged = merged(merged, settings(imported.get(), written));
        }
      }
    }
    return merged;
  }

  /**
   * The text of an environment file that needs no other file: it has the settings of the files that
   * it named, without the addresses, paths and passwords in them.
   *
   * @param file relative paths are resolved against its folder
   */
  public static String expanded(Path file, String text) {
    var problems = new Problems();
    Optional<LocatedNode> root = LocatedYaml.read(file.toString(), text, problems);
    if (root.isEmpty()
        || !(root.get() instanceof LocatedNode.Mapping written)
        || GROUPS.stream().allMatch(group -> path(written, group).isEmpty())) {
      return text;
    }
    LocatedNode merged = merged(written, problems);
    return problems.isEmpty() && merged instanceof LocatedNode.Mapping mapping
        ? origins(file, written)
            + mapping.entries().stream()
                .map(entry -> entry.key().text() + ": " + JsonWriter.of(entry.value()) + "\n")
                .collect(Collectors.joining())
        : text;
  }

  /** A comment for each file, that identifies it. */
  private static String origins(Path environment, LocatedNode.Mapping written) {
    return GROUPS.stream()
        .flatMap(group -> path(written, group).stream())
        .filter(LocatedNode.Scalar.class::isInstance)
        .map(path -> ((LocatedNode.Scalar) path).text().strip())
        .map(environment::resolveSibling)
        .map(file ->
            "# With the settings of %s, SHA-256 %s\n"
                .formatted(String.valueOf(file.getFileName()), sha256(file)))
        .collect(Collectors.joining());
  }

  private static String sha256(Path file) {
    try {
      return Sha256.of(Files.readAllBytes(file));
    } catch (IOException unreadable) {
      throw new UncheckedIOException("could not read " + file, unreadable);
    }
  }

  private static Optional<LocatedNode> path(LocatedNode.Mapping environment, String group) {
    return environment.at(group + "." + KEY);
  }

  private static Optional<ImportedSettings> imported(
      LocatedNode.Mapping environment, String group, LocatedNode path, Problems problems) {
    if (environment.entry("compose").isPresent()) {
      return problems.none(
          path.position(),
          "`" + KEY + "` is not supported for Compose environments",
          "remove it: the copy uses the configuration of the Compose project");
    }
    return Scalars.TEXT
        .read(path, problems)
        .flatMap(name -> existing(name, path.position(), problems))
        .flatMap(file ->
            TextFile.read(file, problems)
                .flatMap(text ->
                    group.equals(AGENT)
                        ? PatroniReader.read(file.toString(), text, nodes(environment), problems)
                        : HaproxyReader.read(file.toString(), text, problems)));
  }

  /** The names of nodes in the environment file; none if it only has their number. */
  private static List<String> nodes(LocatedNode.Mapping environment) {
    return environment.at("nodes").orElse(null) instanceof LocatedNode.Sequence names
        ? names.items().stream()
            .filter(LocatedNode.Scalar.class::isInstance)
            .map(name -> ((LocatedNode.Scalar) name).text())
            .toList()
        : List.of();
  }

  private static Optional<Path> existing(String name, Position position, Problems problems) {
    try {
      Path file = Path.of(position.file()).resolveSibling(name).normalize();
      if (Files.isRegularFile(file)) {
        return Optional.of(file);
      }
    } catch (InvalidPathException impossible) {
      // No file can have this name.
    }
    return problems.none(
        position,
        "there is no file `" + name + "`",
        "use a path relative to the folder of this file");
  }

  /** Without the number of standbys if the environment file sets another mode than the file. */
  private static LocatedNode.Mapping settings(
      ImportedSettings imported, LocatedNode.Mapping environment) {
    LocatedNode.Mapping settings = imported.settings();
    return environment.at("replication.mode").isPresent()
        ? without(settings, "replication", "standbys")
        : settings;
  }

  private static LocatedNode.Mapping without(LocatedNode.Mapping root, String group, String key) {
    return new LocatedNode.Mapping(
        root.position(),
        root.entries().stream()
            .map(entry ->
                entry.key().text().equals(group)
                        && entry.value() instanceof LocatedNode.Mapping values
                    ? new LocatedNode.Entry(
                        entry.key(),
                        new LocatedNode.Mapping(
                            values.position(),
                            values.entries().stream()
                                .filter(each -> !each.key().text().equals(key))
                                .toList()))
                    : entry)
            .toList());
  }

  /** The keys of both; those of {@code over} win. */
  private static LocatedNode.Mapping merged(LocatedNode.Mapping over, LocatedNode.Mapping under) {
    List<LocatedNode.Entry> entries = new ArrayList<>();
    for (LocatedNode.Entry entry : over.entries()) {
      Optional<LocatedNode> other = under.entry(entry.key().text()).map(LocatedNode.Entry::value);
      entries.add(
          entry.value() instanceof LocatedNode.Mapping values
                  && other.orElse(null) instanceof LocatedNode.Mapping more
              ? new LocatedNode.Entry(entry.key(), merged(values, more))
              : entry);
    }
    under.entries().stream()
        .filter(entry -> over.entry(entry.key().text()).isEmpty())
        .forEach(entries::add);
    return new LocatedNode.Mapping(over.position(), entries);
  }
}
