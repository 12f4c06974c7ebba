package dev.ordeal.assess.input;

import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A running cluster as one Patroni reports it, in the form of the files that an assessment reads.
 * They have no secrets, and are not the user's, so no patch changes them.
 */
public final class ReportedCluster {
  private static final String SUFFIX = ".reported.json";
  private static final String DYNAMIC = "config";
  private static final String MEMBER = "member-";
  private static final Pattern RELEASE = Pattern.compile("^\\d+\\.\\d+\\.\\d+");

  /** Such as {@code db1:8008}. */
  private final Path source;

  private final JsonNode status;
  private final List<JsonNode> members;
  private final ObjectNode dynamic;

  /**
   * @param get returns the object that a GET request for a path yields, given a key that it must
   *     have, which can be blank
   */
  public ReportedCluster(String url, BiFunction<String, String, JsonNode> get) {
    source = Path.of(url.replaceFirst(".*//", ""));
    status = get.apply("/patroni", "patroni");
    List<JsonNode> listed = get.apply("/cluster", "members").path("members").valueStream().toList();
    // A coordinator of Citus also lists the clusters of its workers.
    Optional<JsonNode> group =
        listed.stream()
            .filter(member -> member.path("name").equals(status.at("/patroni/name")))
            .map(member -> member.path("group"))
            .findFirst();
    members =
        listed.stream()
            .filter(member -> group.map(member.path("group")::equals).orElse(true))
            .sorted(Comparator.comparing(ReportedCluster::name))
            .toList();
    dynamic = (ObjectNode) Secretless.patroni(get.apply("/config", ""));
    // An empty configuration would not be recognized as Patroni's.
    dynamic.putIfAbsent("postgresql", dynamic.objectNode());
  }

  private static String name(JsonNode node) {
    return node.path("name").asString("");
  }

  /** Whether it stands for a file that the user has not given; its local settings are unknown. */
  public static boolean made(UserFile file) {
    return file.path().toString().endsWith(SUFFIX);
  }

  /** What the user calls a file. */
  static String title(UserFile file) {
    if (!made(file)) {
      return file.path().toString();
    }
    return file.kind() == Kind.DYNAMIC
        ? "the dynamic configuration"
        : "patroni.yml of " + name(file.json(""));
  }

  /** The versions of the member that has answered. PostgreSQL's is unknown while it is down. */
  public ClusterFacts facts() {
    return new ClusterFacts(
        RELEASE
            .matcher(status.at("/patroni/version").asString(""))
            .results()
            .map(found -> found.group())
            .findFirst(),
        Optional.of(status.path("server_version"))
            .filter(JsonNode::isInt)
            .map(number -> number.asInt() / 10_000),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * The given files, one for each other member, and one for the dynamic configuration. Writes
   * nothing, and notes a problem if they are not of one cluster that can fail over.
   *
   * @param given a haproxy.cfg and files of members, or none
   */
  public List<UserFile> files(List<UserFile> given, Problems problems) {
    List<UserFile> local = UserFile.ofKind(given, Kind.PATRONI);
    List<JsonNode> others = new ArrayList<>(members);
    local.forEach(file -> others.removeIf(member -> name(member).equals(name(file.json("")))));
    // A file that leaves the name to a variable stands for a member without tags, if possible.
    local.stream()
        .filter(file -> file.at("name").isEmpty())
        .forEach(_ ->
            others.stream()
                .min(Comparator.comparing(member -> member.path("tags").size()))
                .ifPresent(others::remove));
    List<UserFile> files = new ArrayList<>(given);
    others.forEach(member -> files.add(file(member, local.stream().findFirst())));
    files.add(new UserFile(path(DYNAMIC), Secretless.text(dynamic), Kind.DYNAMIC));
    files.getLast().patroni().ifPresent(each -> each.checkFailsOver(problems));
    if (problems.isEmpty()) {
      check(files, problems);
    }
    return files;
  }

  private Path path(String name) {
    return source.resolve(name + SUFFIX);
  }

  private String scope() {
    return status.at("/patroni/scope").asString("");
  }

  /** The local settings that Patroni does not report are those of {@code model}. */
  private UserFile file(JsonNode member, Optional<UserFile> model) {
    ObjectNode keys =
        model
            .map(file -> (ObjectNode) file.json(""))
            .orElseGet(() -> JsonNodeFactory.instance.objectNode().put("scope", scope()));
    keys.put("name", name(member)).remove("tags");
    member.optional("tags").ifPresent(tags -> keys.set("tags", tags));
    String api = member.path("api_url").asString("");
    putAddress(keys, "restapi", api.replaceAll("^\\w+://([^/]*@)?|/.*", ""));
    if (api.startsWith("https")) {
      keys.withObjectProperty("restapi").put("certfile", "unknown");
    }
    String host = member.path("host").asString("");
    putAddress(
        keys,
        "postgresql",
        member.path("port").isInt()
            ? (host.contains(":") ? "[" + host + "]" : host) + ":" + member.path("port").asInt()
            : host);
    return new UserFile(
        path(MEMBER + (members.indexOf(member) + 1)),
        Secretless.text(Secretless.patroni(keys)),
        Kind.PATRONI);
  }

  private static void putAddress(ObjectNode keys, String section, String address) {
    ObjectNode parent = Setting.parent(keys, List.of(section, "listen"));
    parent.remove(List.of("listen", "connect_address"));
    if (!address.isEmpty()) {
      parent.put("listen", address).put("connect_address", address);
    }
  }

  private void check(List<UserFile> files, Problems problems) {
    List<UserFile> nodes = UserFile.ofKind(files, Kind.PATRONI);
    Optional<UserFile> foreign =
        nodes.stream()
            .filter(file -> !made(file) && !file.json("scope").asString(scope()).equals(scope()))
            .findFirst();
    if (foreign.isPresent()) {
      problems.add(
          foreign.get().position("scope"),
          "this is another cluster than `%s` at %s".formatted(scope(), source),
          "assess one cluster at a time");
    } else if (nodes.size() < 2) {
      problems.add(
          new Position(source + "/cluster", 1, 1),
          "the cluster has fewer than two members, so it cannot fail over",
          "start the others, or add their patroni.yml");
    } else {
      SameClusterCheck.check(files, problems);
    }
  }

  /**
   * The cluster to assess. Writes the files that were not given into {@code folder}.
   *
   * @param files the result of {@link #files}
   * @param stated wins over what Patroni reports
   */
  public Optional<Subject> subject(
      List<UserFile> files, ClusterFacts stated, Path folder, Problems problems)
      throws IOException {
    List<UserFile> saved = new ArrayList<>();
    for (UserFile file : files) {
      Path path = folder.resolve(file.path().getFileName());
      saved.add(
          made(file)
              ? new UserFile(AtomicFile.save(path, file.text()), file.text(), file.kind())
              : file);
    }
    List<String> unknown =
        UserFile.ofKind(files, Kind.PATRONI).stream()
            .filter(ReportedCluster::made)
            .map(file -> name(file.json("")))
            .toList();
    Stream<String> assumption =
        Stream.of(
                "the local settings of %s are %s, since Patroni does not report them; add each patroni.yml to be sure"
                    .formatted(
                        String.join(", ", unknown),
                        UserFile.ofKind(files, Kind.PATRONI).stream()
                            .filter(file -> !made(file))
                            .map(file -> "those of " + file.path())
                            .findFirst()
                            .orElse("the defaults")))
            .filter(_ -> !unknown.isEmpty());
    return Subject.ofConfiguration(saved, stated.or(facts()), folder, problems)
        .map(each ->
            new Subject(
                each.environment(),
                each.plan(),
                each.files(),
                Stream.concat(assumption, each.assumptions().stream()).toList(),
                each.notes(),
                each.onCopy(),
                each.facts(),
                each.unapplied()));
  }
}
