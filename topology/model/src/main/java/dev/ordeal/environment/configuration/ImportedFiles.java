package dev.ordeal.environment.configuration;

import dev.ordeal.evidence.Sha256;
import dev.ordeal.yaml.JsonWriter;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shape;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts the settings of the configuration files that an environment file names in their place. The
 * environment file's own keys win.
 */
public final class ImportedFiles {
  /** The key beside the settings of the agent and the proxy. */
  public static final String KEY = "configuration-file";

  /** The key of the proxy for the files of Patroni with whose ports its own file is compared. */
  public static final String NODE_FILES = "node-files";

  /** The value of {@link #NODE_FILES}. */
  public static final Shape<List<Located<String>>> PATHS =
      Shapes.oneOrMore("files", Scalars.TEXT.located());

  private static final String AGENT = "agent";
  private static final String PROXY = "proxy";
  private static final List<String> GROUPS = List.of(AGENT, PROXY);

  /** Stands for the proxy's file in the copy of an environment that a run folder keeps. */
  private static final String KEPT = "imported";

  private ImportedFiles() {}

  /**
   * An environment file with what its configuration files add.
   *
   * @param proxy the proxy's file, which the remaining keys of {@code proxy} override
   */
  public record Merged(LocatedNode root, Optional<ImportedProxy> proxy) {}

  /**
   * The environment with the settings of the files that it names; they keep their positions in
   * these files.
   *
   * @param environment the root of an environment file
   * @param problems receives notes on what was imported, too
   */
  public static Merged merged(LocatedNode environment, Problems problems) {
    if (!(environment instanceof LocatedNode.Mapping written)) {
      return new Merged(environment, Optional.empty());
    }
    Optional<ImportedProxy> proxy =
        path(written, PROXY).isPresent()
            ? Optional.empty()
            : written.at(PROXY + "." + KEPT).flatMap(kept -> ImportedProxy.read(kept, problems));
    LocatedNode.Mapping merged =
        Mappings.without(written, PROXY, List.of(KEPT, NODE_FILES)::contains);
    if (path(written, PROXY).isEmpty()) {
      written
          .at(PROXY + "." + NODE_FILES)
          .ifPresent(files ->
              problems.add(
                  files.position(),
                  "`" + NODE_FILES + "` needs your own haproxy.cfg",
                  "add `" + KEY + "` beside it, or remove it"));
    }
    for (String group : GROUPS) {
      Optional<LocatedNode> path = path(written, group);
      if (path.isPresent()) {
        merged = Mappings.without(merged, group, KEY::equals);
        Optional<ImportedSettings> imported = imported(written, group, path.get(), problems);
        if (imported.isPresent()) {
          imported.get().report(new WrittenEnvironment(written), problems);
          merged = Mappings.merged(merged, settings(imported.get(), written));
          proxy = group.equals(PROXY) ? imported.get().proxy() : proxy;
        }
      }
    }
    return new Merged(merged, proxy);
  }

  /**
   * The text of an environment file that needs no other file: it has the settings of the files that
   * it named, without the addresses, paths and passwords in them. That is enough to judge and to
   * simulate; containers need the proxy's file itself.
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
    Merged merged = merged(written, problems);
    return problems.isEmpty() && merged.root() instanceof LocatedNode.Mapping mapping
        ? origins(file, written)
            + mapping.entries().stream()
                .map(entry -> entry.key().text() + ": " + json(entry, merged.proxy()) + "\n")
                .collect(Collectors.joining())
        : text;
  }

  private static String json(LocatedNode.Entry entry, Optional<ImportedProxy> proxy) {
    String json = JsonWriter.of(entry.value());
    if (proxy.isEmpty() || !entry.key().text().equals(PROXY)) {
      return json;
    }
    String others = json.equals("{}") ? "}" : ", " + json.substring(1);
    return "{\"%s\": %s%s".formatted(KEPT, proxy.get().json(), others);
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
    var written = new WrittenEnvironment(environment);
    return Scalars.TEXT
        .read(path, problems)
        .flatMap(name -> existing(name, path.position(), problems))
        .flatMap(file ->
            TextFile.read(file, problems)
                .flatMap(text ->
                    group.equals(AGENT)
                        ? PatroniImport.read(file.toString(), text, written, problems)
                        : HaproxyReader.read(
                            file.toString(),
                            text,
                            sha256(file),
                            written,
                            nodeFiles(environment, problems),
                            problems)));
  }

  /** The agent's file and those of {@link #NODE_FILES}; the import reports on the former. */
  private static List<PatroniFile> nodeFiles(LocatedNode.Mapping environment, Problems problems) {
    return Stream.concat(
            patroniFiles(path(environment, AGENT), new Problems()),
            patroniFiles(environment.at(PROXY + "." + NODE_FILES), problems))
        .toList();
  }

  private static Stream<PatroniFile> patroniFiles(Optional<LocatedNode> paths, Problems problems) {
    return paths.flatMap(node -> PATHS.read(node, problems)).orElse(List.of()).stream()
        .flatMap(name -> patroniFile(name, problems).stream());
  }

  private static Optional<PatroniFile> patroniFile(Located<String> name, Problems problems) {
    return existing(name.value(), name.position(), problems)
        .flatMap(file ->
            TextFile.read(file, problems)
                .flatMap(text -> PatroniYaml.read(file.toString(), text, problems)))
        .flatMap(root ->
            PatroniFile.of(root)
                .or(() ->
                    problems.none(
                        root.position(),
                        "this is not a Patroni configuration",
                        "specify the patroni.yml of a node")));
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
        ? Mappings.without(settings, "replication", "standbys"::equals)
        : settings;
  }
}
