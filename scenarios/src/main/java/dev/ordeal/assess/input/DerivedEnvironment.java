package dev.ordeal.assess.input;

import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.environment.configuration.ForeignParameters;
import dev.ordeal.environment.configuration.ImportedFiles;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniKeys;
import dev.ordeal.environment.configuration.PatroniStore;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.JsonWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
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

  /** Those on which a review does not rest. */
  final Set<String> onCopy = new HashSet<>();

  private final List<UserFile> nodes;
  private final ClusterFacts facts;

  /**
   * @param folder receives a file without passwords, if two files have to be merged
   */
  DerivedEnvironment(List<UserFile> files, ClusterFacts facts, Path folder) throws IOException {
    this.facts = facts;
    nodes = UserFile.ofKind(files, Kind.PATRONI);
    UserFile dynamic = NodeFiles.dynamicSource(files).orElseThrow();
    keys.putObject("agent")
        .put(ImportedFiles.KEY, agentFile(dynamic, folder).toAbsolutePath().normalize().toString());
    UserFile.ofKind(files, Kind.HAPROXY).stream()
        .findFirst()
        .ifPresentOrElse(
            this::proxy,
            () -> {
              keys.put("nodes", nodes.size() > 1 ? nodes.size() : 3);
              assumptions.add(
                  keys.get("nodes")
                      + " nodes behind an HAProxy that checks every 200 ms, since no haproxy.cfg"
                      + " was given; add yours");
            });
    route();
    store();
    versions();
    tags(files);
  }

  private void assumeForCopy(String text) {
    assumptions.add(text);
    onCopy.add(text);
  }

  private void tags(List<UserFile> files) {
    int count =
        UserFile.ofKind(files, Kind.HAPROXY).stream()
            .map(file -> file.machines().size())
            .filter(machines -> machines > 0)
            .findFirst()
            .orElse(keys.path("nodes").asInt(USUAL_MEMBERS));
    Map<String, UserFile> byNode = NodeFiles.byNode(files, count);
    byNode.forEach((node, file) -> {
      ObjectNode tags = NodeFiles.tags(file, byNode);
      if (!tags.isEmpty()) {
        keys.withObject("/agent/tags").set(node, tags);
        assumeForCopy("%s has the tags of %s".formatted(node, file.path()));
      }
    });
  }

  private Path agentFile(UserFile dynamic, Path folder) throws IOException {
    if (dynamic.kind() == Kind.PATRONI) {
      assumptions.add(
          "the dynamic configuration is still `bootstrap.dcs` of %s; add the output of `patronictl show-config` to be sure"
              .formatted(dynamic.path()));
      return dynamic.path();
    }
    Optional<PatroniFile> local = nodes.stream().findFirst().flatMap(UserFile::patroni);
    if (local.isEmpty()) {
      return dynamic.path();
    }
    // The rest of the files may have passwords; UnappliedSettings names what matters of it.
    var merged = (ObjectNode) dynamic.json("");
    merged.retain(
        Stream.concat(PatroniKeys.TRANSLATED.stream(), PatroniKeys.PASSED_ON.stream()).toList());
    var postgresql =
        (ObjectNode)
            JsonMapper.shared()
                .readTree(
                    JsonWriter.of(local.get().postgresqlWith(dynamic.patroni().orElseThrow())));
    postgresql.retain(
        Stream.concat(PatroniKeys.SWITCHES.stream(), Stream.of("parameters", "pg_ctl_timeout"))
            .toList());
    if (postgresql.get("parameters") instanceof ObjectNode parameters) {
      parameters.remove(
          parameters.propertyNames().stream().filter(ForeignParameters::contain).toList());
    }
    merged.set("postgresql", postgresql);
    // YAML 1.1 reads JSON without taking a string such as "off" for a boolean.
    return AtomicFile.save(folder.resolve("merged-patroni.yml"), merged.toPrettyString());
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
            () -> assumeForCopy("one HAProxy; correct it with --proxies"));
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
    keys.putObject("store").put("kind", kind).put("members", members).put("timers", "default");
    assumeForCopy(
        section.isEmpty()
            ? kind
                + " with its default timers, since the files name none of etcd, ZooKeeper and"
                + " Consul"
            : kind + " has its default timers; an environment file can set others");
    if (facts.storeMembers().isEmpty()) {
      assumeForCopy(
          "the store has %d members, since the files do not list them; correct it with --store-members"
              .formatted(members));
    }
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
      assumeForCopy(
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
