package dev.ordeal.assess.input;

import dev.ordeal.environment.configuration.HaproxyFile;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyNodes;
import dev.ordeal.environment.configuration.HaproxyRoles;
import dev.ordeal.environment.configuration.HaproxyServer;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniYaml;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.yaml.JsonWriter;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.TextFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An input file of {@code assess}, such as a {@code patroni.yml}, whose kind is recognized by its
 * content.
 *
 * @param root the text as Patroni reads it; empty for an haproxy.cfg
 * @param sections those of an haproxy.cfg
 */
public record UserFile(
    Path path, String text, Kind kind, Optional<LocatedNode> root, List<Section> sections) {
  private static final Pattern PLACEHOLDER =
      Pattern.compile("^[^#]*?(\\{\\{.*}}|\\{%.*%}|<%[=\\s-])");
  private static final Pattern KUBERNETES_OBJECT =
      Pattern.compile("(?m)^apiVersion:|\"apiVersion\" *:");
  private static final Pattern HAPROXY_SECTION =
      Pattern.compile("(?m)^\\s*(listen|backend|frontend)[ \\t]+[^:\\s]");

  public enum Kind {
    PATRONI,
    /** The output of {@code patronictl show-config}. */
    DYNAMIC,
    HAPROXY,
    COMPOSE,
    ENVIRONMENT,
    /** A {@code Cluster} of CloudNativePG. */
    MANIFEST
  }

  public UserFile(Path path, String text, Kind kind) {
    this(
        path,
        text,
        kind,
        kind == Kind.HAPROXY
            ? Optional.empty()
            : PatroniYaml.read(path.toString(), text, new Problems()),
        kind == Kind.HAPROXY ? HaproxyFile.read(path.toString(), text, new Problems()) : List.of());
  }

  /** A folder stands for its Compose project. */
  public static Optional<UserFile> read(Path path, Problems problems) {
    if (Files.isDirectory(path)) {
      return Optional.of(new UserFile(path, "", Kind.COMPOSE));
    }
    return TextFile.read(path, problems)
        .flatMap(text ->
            kind(path.toString(), text, problems)
                .map(kind ->
                    new UserFile(
                        path,
                        kind == Kind.MANIFEST ? ClusterManifest.in(text).getFirst() : text,
                        kind)));
  }

  private static Optional<Kind> kind(String file, String text, Problems problems) {
    var syntax = new Problems();
    Optional<LocatedNode> root = PatroniYaml.read(file, text, syntax);
    if (Pattern.compile("(?m)^(services|include):").matcher(text).find()) {
      return Optional.of(Kind.COMPOSE);
    }
    if (root.filter(UserFile::isEnvironment).isPresent()) {
      return Optional.of(Kind.ENVIRONMENT);
    }
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      Matcher found = PLACEHOLDER.matcher(lines.get(i));
      if (found.find()) {
        return problems.none(
            new Position(file, i + 1, found.start(1) + 1),
            "this is a template with placeholders",
            KUBERNETES_OBJECT.matcher(text).find()
                ? "use the output of `helm template`"
                : "use the rendered file from one of your servers");
      }
    }
    List<String> manifests = ClusterManifest.in(text);
    if (manifests.size() > 1) {
      return problems.none(
          new Position(file, 1, 1), "this file has several clusters", "assess one at a time");
    }
    if (!manifests.isEmpty()) {
      return PatroniYaml.read(file, manifests.getFirst(), problems).map(_ -> Kind.MANIFEST);
    }
    if (KUBERNETES_OBJECT.matcher(text).find()) {
      return problems.none(
          new Position(file, 1, 1),
          "no YAML document of this file is a `Cluster` of CloudNativePG",
          "use the output of `kubectl get cluster NAME -o yaml`");
    }
    Optional<PatroniFile> patroni = root.flatMap(PatroniFile::of);
    if (patroni.isPresent() && syntax.isEmpty()) {
      return Optional.of(patroni.get().isLocal() ? Kind.PATRONI : Kind.DYNAMIC);
    }
    if (HAPROXY_SECTION.matcher(text).find()) {
      return Optional.of(Kind.HAPROXY);
    }
    problems.addAll(syntax);
    return syntax.isEmpty()
        ? problems.none(
            new Position(file, 1, 1),
            "could not recognize this file",
            "use patroni.yml, the output of `patronictl show-config`, haproxy.cfg, a Compose file,"
                + " the manifest of a CloudNativePG cluster, or an environment file")
        : Optional.empty();
  }

  /** Both kinds of file have {@code postgresql.parameters}, which alone is an environment. */
  private static boolean isEnvironment(LocatedNode root) {
    if (Stream.of("scope", "bootstrap", "restapi").anyMatch(key -> root.at(key).isPresent())) {
      return false;
    }
    List<String> keys = keys(root);
    return keys.equals(List.of("postgresql"))
        ? keys(root.at("postgresql").orElseThrow()).equals(List.of("parameters"))
        : keys.stream()
            .anyMatch(key -> !key.equals("postgresql") && EnvironmentReader.keys().contains(key));
  }

  private static List<String> keys(LocatedNode node) {
    return node instanceof LocatedNode.Mapping mapping
        ? mapping.entries().stream().map(entry -> entry.key().text()).toList()
        : List.of();
  }

  public static List<UserFile> ofKind(List<UserFile> files, Kind kind) {
    return files.stream().filter(file -> file.kind == kind).toList();
  }

  UserFile with(String otherText) {
    return new UserFile(path, otherText, kind);
  }

  /** The node at a path of keys, as Patroni reads the file. */
  public Optional<LocatedNode> at(String keys) {
    return keys.isEmpty() ? root : root.flatMap(node -> node.at(keys));
  }

  /** Empty for the files of other programs. */
  public Optional<PatroniFile> patroni() {
    return kind == Kind.PATRONI || kind == Kind.DYNAMIC
        ? at("").flatMap(PatroniFile::of)
        : Optional.empty();
  }

  /** A missing node if there is none. */
  public JsonNode json(String keys) {
    return JsonMapper.shared().readTree(at(keys).map(JsonWriter::of).orElse(""));
  }

  public Position position(String keys) {
    return at(keys).map(LocatedNode::position).orElse(new Position(path.toString(), 1, 1));
  }

  /** HAProxy's section for writes. */
  public Optional<Section> writes() {
    return HaproxyRoles.writes(sections);
  }

  /** One server for each node of an haproxy.cfg, also for those that only serve reads. */
  List<HaproxyServer> machines() {
    return writes()
        .map(writes -> HaproxyNodes.of(writes, HaproxyRoles.reads(sections, writes), List.of()))
        .map(HaproxyNodes::machines)
        .orElse(List.of());
  }

  /** The values of {@code maxconn} in an haproxy.cfg that can limit the clients' writes. */
  Stream<HaproxyFile.Word> connectionLimits() {
    Optional<Section> writes = writes();
    return Stream.concat(
            sections.stream()
                .filter(section ->
                    section.kind().equals("global")
                        || writes
                            .flatMap(backend -> section.last("default_backend", backend.name()))
                            .isPresent()),
            writes.stream())
        .flatMap(section -> section.last("maxconn").flatMap(line -> line.word(1)).stream());
  }
}
