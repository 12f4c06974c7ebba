package dev.ordeal.assess.input;

import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.environment.configuration.ForeignParameters;
import dev.ordeal.environment.configuration.HaproxyRoute;
import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniKeys;
import dev.ordeal.environment.configuration.PatroniStore;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.JsonWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The environment that follows from the files of Patroni and HAProxy, and what had to be assumed
 * for it.
 */
final class DerivedEnvironment {
  private static final Pattern VERSION =
      Pattern.compile("(?:postgresql|pgsql|postgres|pg)[/-]?(1\\d)(?![\\d])");
  private static final int OLDEST_VERSION = 14;
  private static final int NEWEST_VERSION = 18;
  private static final int USUAL_VERSION = 17;
  private static final int MOST_STORE_MEMBERS = 5;

  final ObjectNode keys = JsonMapper.shared().createObjectNode();
  final List<String> assumptions = new ArrayList<>();
  private final List<UserFile> nodes;

  /**
   * @param folder receives a file without passwords, if two files have to be merged
   */
  DerivedEnvironment(List<UserFile> files, Path folder) throws IOException {
    nodes = UserFile.ofKind(files, Kind.PATRONI);
    keys.putObject("agent")
        .put(
            ImportedFiles.KEY,
            agentFile(UserFile.ofKind(files, Kind.DYNAMIC), folder)
                .toAbsolutePath()
                .normalize()
                .toString());
    UserFile.ofKind(files, Kind.HAPROXY).stream()
        .findFirst()
        .ifPresentOrElse(
            this::proxy,
            () -> {
              keys.put("nodes", nodes.size() > 1 ? nodes.size() : 3);
              assumptions.add(
                  keys.get("nodes")
                      + " nodes behind an HAProxy that checks every 200 ms, since no haproxy.cfg"
                      + " was given");
            });
    store();
    version();
    for (int i = 0; i < nodes.size(); i++) {
      String all = nodes.get(i).patroni().map(PatroniFile::tags).map(JsonWriter::of).orElse("{}");
      var tags = (ObjectNode) JsonMapper.shared().readTree(all);
      if (!tags.retain(PatroniKeys.DECIDING_TAGS).isEmpty()) {
        keys.withObject("/agent/tags").set("node" + (i + 1), tags);
        assumptions.add("node%d has the tags of %s".formatted(i + 1, nodes.get(i).path()));
      }
    }
  }

  private Path agentFile(List<UserFile> dynamic, Path folder) throws IOException {
    if (dynamic.isEmpty()) {
      UserFile file =
          nodes.stream()
              .filter(each -> each.at("bootstrap.dcs").isPresent())
              .findFirst()
              .orElse(nodes.getFirst());
      assumptions.add(
          "the dynamic configuration is still `bootstrap.dcs` of %s; add the output of `patronictl show-config` to be sure"
              .formatted(file.path()));
      return file.path();
    }
    if (!(local("postgresql") instanceof ObjectNode local)) {
      return dynamic.getFirst().path();
    }
    ObjectNode merged = JsonMapper.shared().createObjectNode();
    var shown = (ObjectNode) dynamic.getFirst().json("");
    shown.retain(
        Stream.concat(PatroniKeys.TRANSLATED.stream(), PatroniKeys.PASSED_ON.stream()).toList());
    merged.putObject("bootstrap").set("dcs", shown);
    merged.set("postgresql", local);
    List.of(local, shown.withObjectProperty("postgresql"))
        .forEach(DerivedEnvironment::retainImported);
    return AtomicFile.save(folder.resolve("merged-patroni.yml"), Subject.yaml(merged));
  }

  /** The rest of the section may have passwords. */
  private static void retainImported(ObjectNode postgresql) {
    postgresql.retain(
        Stream.concat(PatroniKeys.SWITCHES.stream(), Stream.of("parameters", "pg_ctl_timeout"))
            .toList());
    ObjectNode parameters = postgresql.withObjectProperty("parameters");
    parameters.remove(
        parameters.propertyNames().stream().filter(ForeignParameters::contain).toList());
  }

  private JsonNode local(String path) {
    return nodes.isEmpty() ? keys.missingNode() : nodes.getFirst().json(path);
  }

  private void proxy(UserFile file) {
    keys.putObject("proxy")
        .put(ImportedFiles.KEY, file.path().toAbsolutePath().normalize().toString());
    if (file.writes().filter(HaproxyRoute::leadsToPooler).isPresent()) {
      keys.put("pooler", true);
      assumptions.add("PgBouncer on each node, in transaction mode with Ordeal's settings");
    }
  }

  private void store() {
    Optional<PatroniStore> section =
        nodes.stream()
            .findFirst()
            .flatMap(UserFile::patroni)
            .flatMap(PatroniFile::store)
            .filter(store -> store.kind().isPresent());
    String kind = section.flatMap(PatroniStore::kind).orElse(StoreKind.DEFAULT.product());
    int listed = section.map(PatroniStore::listedMembers).orElse(0);
    // An even number of members tolerates no more failures than one member fewer.
    int members = listed == 0 ? 3 : Math.min(MOST_STORE_MEMBERS, (listed - 1) | 1);
    putTimers(
        keys.putObject("store").put("kind", kind).put("members", members),
        StoreTimers.ofProduct(StoreKind.valueOf(kind.toUpperCase(Locale.ROOT))));
    assumptions.add(
        "%s with %d %s and its default timers, since %s"
            .formatted(
                kind,
                members,
                members == 1 ? "member" : "members",
                section.isEmpty()
                    ? "the files name none of etcd, ZooKeeper and Consul"
                    : listed == 0
                        ? "the files do not list its members"
                        : "`hosts` lists " + listed));
  }

  private static void putTimers(ObjectNode store, StoreTimers timers) {
    switch (timers) {
      case StoreTimers.Etcd etcd ->
          store
              .put("heartbeat", text(etcd.heartbeatInterval()))
              .put("election-timeout", text(etcd.electionTimeout()));
      case StoreTimers.ZooKeeper zooKeeper ->
          store
              .put("tick-time", text(zooKeeper.tickTime()))
              .put("init-limit", zooKeeper.initLimit())
              .put("sync-limit", zooKeeper.syncLimit())
              .put("min-session-timeout", text(zooKeeper.minSessionTimeout()))
              .put("max-session-timeout", text(zooKeeper.maxSessionTimeout()));
      case StoreTimers.Consul consul ->
          store
              .put("raft-multiplier", consul.raftMultiplier())
              .put("session-ttl-min", text(consul.sessionTtlMin()))
              .put("probe-interval", text(consul.probeInterval()))
              .put("rpc-hold-timeout", text(consul.rpcHoldTimeout()));
    }
  }

  private static String text(Duration duration) {
    return duration.toMillis() + "ms";
  }

  private void version() {
    Optional<Integer> named =
        VERSION
            .matcher(local("postgresql.bin_dir") + " " + local("postgresql.data_dir"))
            .results()
            .map(found -> Integer.valueOf(found.group(1)))
            .findFirst();
    int version = Math.clamp(named.orElse(USUAL_VERSION), OLDEST_VERSION, NEWEST_VERSION);
    if (version != USUAL_VERSION) {
      keys.putObject("versions").put("postgresql", version);
    }
    assumptions.add(
        "PostgreSQL %d, since the paths name %s; Ordeal's versions of Patroni and HAProxy"
            .formatted(version, named.map(String::valueOf).orElse("no version")));
  }
}
