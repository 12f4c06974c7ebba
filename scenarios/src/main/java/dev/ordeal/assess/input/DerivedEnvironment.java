package dev.ordeal.assess.input;

import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.environment.configuration.ForeignParameters;
import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniKeys;
import dev.ordeal.environment.configuration.PatroniStore;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.JsonWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The environment that follows from the files of Patroni and HAProxy, and what had to be assumed
 * for it.
 */
final class DerivedEnvironment {
  private static final int OLDEST_VERSION = 14;
  private static final int NEWEST_VERSION = 18;
  private static final int USUAL_MEMBERS = 3;

  final ObjectNode keys = JsonMapper.shared().createObjectNode();
  final List<String> assumptions = new ArrayList<>();
  private final List<UserFile> nodes;
  private final ClusterFacts facts;

  /**
   * @param folder receives a file without passwords, if two files have to be merged
   */
  DerivedEnvironment(List<UserFile> files, ClusterFacts facts, Path folder) throws IOException {
    this.facts = facts;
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
    route();
    store();
    versions();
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
    for (UserFile node : nodes) {
      keys.withArray("/proxy/" + ImportedFiles.NODE_FILES)
          .add(node.path().toAbsolutePath().normalize().toString());
    }
  }

  private void route() {
    facts
        .proxies()
        .ifPresentOrElse(
            count -> keys.withObjectProperty("proxy").put("count", count),
            () -> assumptions.add("one HAProxy; correct it with --proxies"));
    if (facts.pooler().orElse(false)) {
      keys.put("pooler", true);
      assumptions.add("PgBouncer on each node, in transaction mode; correct it with --pooler");
    } else if (facts.pooler().isEmpty()) {
      assumptions.add("no pooler on the nodes; correct it with --pooler");
    } else if (keys.at("/proxy/" + ImportedFiles.KEY).isString()) {
      keys.put("pooler", false);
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
    int members = facts.storeMembers().orElse(USUAL_MEMBERS);
    putTimers(
        keys.putObject("store").put("kind", kind).put("members", members),
        StoreTimers.ofProduct(StoreKind.valueOf(kind.toUpperCase(Locale.ROOT))));
    assumptions.add(
        section.isEmpty()
            ? kind
                + " with its default timers, since the files name none of etcd, ZooKeeper and Consul"
            : kind + " has its default timers");
    if (facts.storeMembers().isEmpty()) {
      assumptions.add(
          "the store has %d members, since the files do not list them; correct it with --store-members"
              .formatted(members));
    }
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

  private void versions() {
    int version = facts.postgresqlVersion().orElse(Versions.USUAL_POSTGRESQL);
    int available = Math.clamp(version, OLDEST_VERSION, NEWEST_VERSION);
    if (available != Versions.USUAL_POSTGRESQL) {
      keys.withObjectProperty("versions").put("postgresql", available);
    }
    if (facts.postgresqlVersion().isEmpty()) {
      assumptions.add(
          "PostgreSQL %d, since the paths name no version; correct it with --postgresql-version"
              .formatted(version));
    } else if (available != version) {
      assumptions.add(
          "PostgreSQL %d, the closest to %d that Ordeal can run".formatted(available, version));
    }
    facts
        .patroniVersion()
        .filter(
            release -> Versions.canRunPatroni(release) && !release.equals(Versions.USUAL_PATRONI))
        .ifPresent(release -> keys.withObjectProperty("versions").put("patroni", release));
    if (facts.patroniVersion().isEmpty()) {
      assumptions.add(
          "Patroni %s; correct it with --patroni-version".formatted(Versions.USUAL_PATRONI));
    }
    boolean hasChecksums = facts.dataChecksums().orElse(PatroniFile.hasChecksumsByDefault(version));
    keys.put("data-checksums", hasChecksums);
    if (facts.dataChecksums().isEmpty()) {
      assumptions.add(
          "data checksums are %s, the default of PostgreSQL %d; correct it with --data-checksums"
              .formatted(hasChecksums ? "on" : "off", version));
    }
  }
}
