package dev.ordeal.assess.input;

import static dev.ordeal.assess.failures.StandardFailure.FROZEN_AGENT;
import static dev.ordeal.assess.failures.StandardFailure.FULL_DISK;
import static dev.ordeal.assess.failures.StandardFailure.HOST_LOSS;
import static dev.ordeal.assess.failures.StandardFailure.ISOLATED_PRIMARY;
import static dev.ordeal.assess.failures.StandardFailure.LAGGING_REPLICATION;
import static dev.ordeal.assess.failures.StandardFailure.NETWORK_BLIP;
import static dev.ordeal.assess.failures.StandardFailure.POWER_LOSS;
import static dev.ordeal.assess.failures.StandardFailure.PROXY_LOSS;
import static dev.ordeal.assess.failures.StandardFailure.REPLICA_LOSS;
import static dev.ordeal.assess.failures.StandardFailure.STORE_OUTAGE;
import static dev.ordeal.assess.failures.StandardFailure.SWITCHOVER;

import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.UserFile.Kind;
import dev.ordeal.environment.SynchronousCommit;
import dev.ordeal.environment.configuration.ForeignParameters;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniKeys;
import dev.ordeal.environment.configuration.PatroniModes;
import dev.ordeal.environment.configuration.PatroniYaml;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.plan.Versions;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.LocatedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what the user's files of Patroni have and the copy that Ordeal builds has not. */
final class UnappliedSettings {
  private static final List<StandardFailure> ALL = List.of(StandardFailure.values());
  private static final List<StandardFailure> PROMOTING =
      List.of(
          POWER_LOSS,
          LAGGING_REPLICATION,
          ISOLATED_PRIMARY,
          SWITCHOVER,
          HOST_LOSS,
          FROZEN_AGENT,
          FULL_DISK);
  private static final List<StandardFailure> DEMOTING =
      List.of(STORE_OUTAGE, ISOLATED_PRIMARY, SWITCHOVER, FROZEN_AGENT);
  private static final List<StandardFailure> NEEDING_STANDBYS = with(PROMOTING, REPLICA_LOSS);

  /** With Raft, every node is a member of the store. */
  private static final List<StandardFailure> INVOLVING_STORE =
      with(NEEDING_STANDBYS, STORE_OUTAGE, NETWORK_BLIP);

  private static final String PROGRAM = "the copy does not have your programs";

  private final List<UnappliedSetting> found = new ArrayList<>();

  private final EnvironmentPlan plan;

  private UnappliedSettings(EnvironmentPlan plan) {
    this.plan = plan;
  }

  /** None for a cluster that Ordeal does not build: that has its own files. */
  static List<UnappliedSetting> of(List<UserFile> files, EnvironmentPlan plan, ClusterFacts facts) {
    Optional<PatroniFile> dynamic = NodeFiles.dynamicSource(files).flatMap(UserFile::patroni);
    if (dynamic.isEmpty() || !plan.offers(Capability.MANAGED_SETTINGS)) {
      return List.of();
    }
    var all = new UnappliedSettings(plan);
    List<PatroniFile> nodes =
        UserFile.ofKind(files, Kind.PATRONI).stream()
            .flatMap(file -> file.patroni().stream())
            .toList();
    List<LocatedNode.Mapping> sections = new ArrayList<>();
    for (PatroniFile node : nodes.isEmpty() ? List.of(dynamic.get()) : nodes) {
      LocatedNode.Mapping postgresql = node.postgresqlWith(dynamic.get());
      sections.add(postgresql);
      all.postgresql(postgresql);
      all.node(node);
    }

    all.cascading(nodes);
    all.differences(files, sections);
    all.facts(facts);
    return all.found.stream().distinct().toList();
  }

  private static List<StandardFailure> with(List<StandardFailure> some, StandardFailure... more) {
    return Stream.concat(some.stream(), Stream.of(more)).sorted().toList();
  }

  private void add(String setting, String reason, List<StandardFailure> failures) {
    found.add(new UnappliedSetting(setting, reason, failures));
  }

  private void postgresql(LocatedNode.Mapping section) {
    addIfSet(section, "pre_promote", PROGRAM, PROMOTING);
    addIfSet(section, "before_stop", PROGRAM, DEMOTING);
    addIfSet(section, "callbacks", PROGRAM, List.of());
    addIfSet(section, "custom_conf", "Ordeal was not given that file", List.of());
    addIfSet(
        section, "recovery_conf.restore_command", "the copy does not have your archive", List.of());
    addIfSet(
        section,
        "recovery_conf.recovery_min_apply_delay",
        "the standbys of the copy must replay at once to be measured",
        NEEDING_STANDBYS);
    if (plan.replication().mode() == Replication.Mode.ASYNCHRONOUS) {
      addIfSet(
          section,
          "parameters.synchronous_standby_names",
          "the copy has only the synchronous standbys that Patroni chooses",
          NEEDING_STANDBYS);
    }
  }

  private void addIfSet(
      LocatedNode.Mapping section, String key, String reason, List<StandardFailure> failures) {
    if (section.at(key).filter(UnappliedSettings::hasEffect).isPresent()) {
      add("postgresql." + key, reason, failures);
    }
  }

  private static boolean hasEffect(LocatedNode value) {
    return value instanceof LocatedNode.Mapping mapping
        ? !mapping.entries().isEmpty()
        : !PatroniYaml.joined(value).matches("|false|0+ ?[a-z]*");
  }

  private void node(PatroniFile node) {
    node.store()
        .filter(store -> store.kind().isEmpty())
        .ifPresent(store -> add(store.section(), "Ordeal cannot run this store", INVOLVING_STORE));
    if (PatroniYaml.text(node.tags(), "nostream").filter(PatroniModes::isTrue).isPresent()) {
      add("tags.nostream", "the copy does not have your archive", NEEDING_STANDBYS);
    }
    if (node.usesCitus()) {
      add("citus", "the copy is one group, without the extension", List.of());
    }
  }

  private void cascading(List<PatroniFile> nodes) {
    String tag = "replicatefrom";
    if (nodes.stream().filter(node -> node.tags().entry(tag).isPresent()).count()
        > plan.agent().tags().values().stream().filter(tags -> tags.containsKey(tag)).count()) {
      add(
          "tags." + tag,
          "no file tells which node it names; add the patroni.yml of that node",
          NEEDING_STANDBYS);
    }
  }

  private void differences(List<UserFile> files, List<LocatedNode.Mapping> sections) {
    Stream<String> parameters =
        sections.stream()
            .flatMap(section ->
                section.at("parameters").orElse(null) instanceof LocatedNode.Mapping all
                    ? all.entries().stream()
                    : Stream.empty())
            .map(entry -> entry.key().text())
            .filter(name -> !ForeignParameters.contain(name))
            .map(name -> "parameters." + name);
    Stream.concat(PatroniKeys.SWITCHES.stream().sorted(), parameters)
        .filter(key ->
            sections.stream().map(section -> PatroniYaml.text(section, key)).distinct().count() > 1)
        .forEach(key ->
            add(
                "postgresql." + key,
                "it differs between your nodes, but all nodes of the copy have the same value",
                differsInFailover(files, key)
                        || key.matches(
                            "remove_data.*|.*\\.(fsync|full_page_writes|wal_.*_(timeout|interval))")
                    ? NEEDING_STANDBYS
                    : List.of()));
  }

  /** Such as {@code on} and {@code local}, but not {@code on} and the default. */
  private static boolean differsInFailover(List<UserFile> files, String key) {
    Stream<Boolean> effects =
        switch ("postgresql." + key) {
          case UnappliedSetting.SYNCHRONOUS_COMMIT ->
              NodeFiles.values(files, key, "on").values().stream()
                  .map(value -> SynchronousCommit.of(value).waitsForStandbys());
          case UnappliedSetting.REWIND ->
              NodeFiles.values(files, key, "false").values().stream().map(PatroniModes::isTrue);
          default -> Stream.empty();
        };
    return effects.distinct().count() > 1;
  }

  private void facts(ClusterFacts facts) {
    if (facts.storeMembers().isEmpty()) {
      add(
          UnappliedSetting.STORE_SIZE,
          "the files do not tell it; state it with --store-members",
          List.of(HOST_LOSS));
    }
    if (facts.proxies().isEmpty()) {
      add(
          UnappliedSetting.PROXIES,
          "the files do not tell it; state it with --proxies",
          List.of(PROXY_LOSS));
    }
    // The reference agent has its guardian.
    if (facts.watchdog().orElse(true) && plan.offers(Capability.PATRONI)) {
      add(
          UnappliedSetting.WATCHDOG,
          facts.watchdog().isPresent()
              ? "containers have no watchdog device"
              : "Patroni uses a device if there is one, and containers have none; if your nodes"
                  + " have none either, pass --watchdog no",
          List.of(FROZEN_AGENT));
    }
    if (facts.dataChecksums().isEmpty() && !plan.logsHints()) {
      add(
          UnappliedSetting.CHECKSUMS,
          "pg_rewind needs them without wal_log_hints, and the files do not tell; state it with"
              + " --data-checksums",
          PROMOTING);
    }
    facts
        .patroniVersion()
        .filter(release -> !Versions.canRunPatroni(release))
        .ifPresent(
            release -> add("Patroni " + release, "Ordeal runs only Patroni 3 and later", ALL));
  }
}
