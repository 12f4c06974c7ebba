package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Imports from a {@code patroni.yml}, or from the output of {@code patronictl show-config}, the
 * settings that affect a failover. Keys that are absent have Patroni's own defaults, not Ordeal's.
 */
final class PatroniImport {
  private static final String USUAL_MAX_CONNECTIONS = "100";
  private static final String DATABASE = "ordeal";

  private final PatroniFile file;
  private final LocatedNode.Mapping root;
  private final LocatedNode.Mapping dynamic;
  private final WrittenEnvironment environment;
  private final ImportedSettings result;
  private final PatroniNumbers numbers;

  private PatroniImport(PatroniFile file, WrittenEnvironment environment, Problems problems) {
    this.file = file;
    this.root = file.root();
    this.dynamic = file.dynamic();
    this.environment = environment;
    this.result = new ImportedSettings(root.position());
    this.numbers = new PatroniNumbers(file, environment, result, problems);
  }

  /**
   * The settings of {@code text}; empty, with the problem noted, if it is not a Patroni
   * configuration.
   *
   * @param file the name of the file in problems
   * @param environment a value that it sets is not read, so that may be a placeholder
   */
  static Optional<ImportedSettings> read(
      String file, String text, WrittenEnvironment environment, Problems problems) {
    int before = problems.size();
    Optional<LocatedNode> read = PatroniYaml.read(file, text, problems);
    if (read.isEmpty() || problems.size() > before) {
      return Optional.empty();
    }
    Optional<PatroniFile> patroni = PatroniFile.of(read.get());
    if (patroni.isEmpty()) {
      return problems.none(
          read.get().position(),
          "this is not a Patroni configuration",
          "specify patroni.yml, or the output of `patronictl show-config`");
    }
    if (!environment.sets("agent.configuration.pause")) {
      patroni.get().checkFailsOver(problems);
    }
    return Optional.of(new PatroniImport(patroni.get(), environment, problems).read())
        .filter(_ -> problems.size() == before);
  }

  private ImportedSettings read() {
    result.take("agent.kind", root.position(), "patroni", "");
    numbers.takeTimes();
    numbers.takeLag();
    synchronousMode();
    for (LocatedNode.Entry entry : dynamic.entries()) {
      String key = entry.key().text();
      if (PatroniYaml.isNull(entry.value()) || PatroniKeys.TRANSLATED.contains(key)) {
        continue;
      }
      if (PatroniKeys.PASSED_ON.contains(key)) {
        result.take("agent.configuration." + key, passedOn(entry), describe(entry));
      } else {
        result.ignore(List.of(key));
      }
    }
    postgresql();
    if (List.of("kind", "members", "image").containsAll(environment.keysOf("store"))) {
      result.take("store.timers", root.position(), "default", "the store's default timers");
    }
    if (file.isLocal()) {
      file.store().ifPresent(this::store);
      checksums();
      localKeys();
    }
    return result;
  }

  private static String describe(LocatedNode.Entry entry) {
    String key = entry.key().text();
    return switch (entry.value()) {
      case LocatedNode.Scalar scalar -> key + " " + scalar.text();
      case LocatedNode.Mapping mapping ->
          mapping.entries().stream()
              .map(each -> each.key().text())
              .collect(Collectors.joining(" and ", key + " ", ""));
      case LocatedNode.Sequence ignored -> key;
    };
  }

  private void synchronousMode() {
    String word = file.setting("synchronous_mode").orElse("off").toLowerCase(Locale.ROOT);
    boolean strict = file.isOn("synchronous_mode_strict");
    String replication = file.replication();
    Position position = numbers.position("synchronous_mode");
    if (replication.equals(PatroniModes.QUORUM)
        && environment
            .text("versions.patroni")
            .filter(release -> release.startsWith("3."))
            .isPresent()) {
      // Before 4.0.0 the default for Citus is true, and the word quorum is not true.
      word = Boolean.toString(root.at(file.pathOf("synchronous_mode")).isEmpty());
      replication = PatroniModes.replication(word, strict);
      result.interpret(
          "adjusted as Patroni does",
          List.of("synchronous_mode from quorum to " + word + " (Patroni 3 has no quorum mode)"));
    }
    if (replication.equals(PatroniModes.ASYNCHRONOUS)) {
      result.take("replication.mode", position, replication, "synchronous_mode off");
      return;
    }
    boolean isCounted =
        environment.sets("replication.mode") || environment.sets("replication.standbys");
    String count =
        isCounted
            ? "1"
            : Integer.toString(
                Math.clamp(numbers.numberOrUsual("synchronous_node_count", 1), 1, 98));
    result.take(
        "replication.mode",
        position,
        replication,
        "synchronous_mode " + word + (strict ? ", synchronous_mode_strict" : ""));
    result.take(
        "replication.standbys",
        numbers.position("synchronous_node_count"),
        count,
        isCounted ? "" : "synchronous_node_count " + count);
    if (strict && replication.equals(PatroniModes.QUORUM)) {
      result.take(
          "agent.configuration.synchronous_mode_strict",
          new LocatedNode.Scalar(position, "true", false),
          "");
    }
  }

  /** The default kind is imported only where it can replace the store of another environment. */
  private void store(PatroniStore store) {
    if (store.kind().isEmpty()) {
      result.note(
          "Ordeal cannot run `%s` as the store, so results that involve the store do not apply to your cluster"
              .formatted(store.section()));
      return;
    }
    String kind = store.kind().get();
    Position position = store.settings().position();
    Optional<String> other = environment.storeKind().filter(own -> !own.equals(kind));
    if (other.isPresent()) {
      result.note(
          "it is written for %s, but the environment file has %s; set `store: { kind: %s }` there"
              .formatted(kind, other.get(), kind));
      return;
    }
    if (!store.isDefaultKind() || environment.sets("based-on")) {
      result.take("store.kind", position, kind, "store " + kind);
    }
    store
        .members()
        .ifPresent(count ->
            result.take("store.members", position, count.toString(), count + " store members"));
  }

  private void checksums() {
    int version =
        environment
            .text("versions.postgresql")
            .filter(text -> text.matches("\\d\\d"))
            .map(Integer::valueOf)
            .or(file::postgresqlVersion)
            .orElse(0);
    file.dataChecksums(Optional.of(version))
        .map(isOn -> isOn ? "on" : "off")
        .ifPresent(
            word -> result.take("data-checksums", root.position(), word, "data checksums " + word));
  }

  /** Logical slots move to the database that exists, and to a plugin that every image has. */
  private LocatedNode passedOn(LocatedNode.Entry entry) {
    if (!entry.key().text().endsWith("slots")
        || !(entry.value() instanceof LocatedNode.Mapping slots)) {
      return entry.value();
    }
    return new LocatedNode.Mapping(
        slots.position(),
        slots.entries().stream()
            .map(slot -> new LocatedNode.Entry(slot.key(), slot(slot.value())))
            .toList());
  }

  private LocatedNode slot(LocatedNode slot) {
    if (!(slot instanceof LocatedNode.Mapping mapping)) {
      return slot;
    }
    List<LocatedNode.Entry> entries = new ArrayList<>();
    for (LocatedNode.Entry entry : mapping.entries()) {
      String own =
          switch (entry.key().text()) {
            case "database" -> DATABASE;
            case "plugin" -> "pgoutput";
            default -> "";
          };
      if (own.isEmpty()) {
        entries.add(entry);
      } else {
        Position position = entry.value().position();
        entries.add(
            new LocatedNode.Entry(entry.key(), new LocatedNode.Scalar(position, own, true)));
        result.replace(List.of("databases and plugins of slots"));
      }
    }
    return new LocatedNode.Mapping(mapping.position(), entries);
  }

  private void postgresql() {
    LocatedNode.Mapping section = file.postgresql();
    if (section.entry("use_pg_rewind").isEmpty()) {
      result.take(
          "agent.configuration.postgresql.use_pg_rewind",
          new LocatedNode.Scalar(section.position(), "false", false),
          "use_pg_rewind false");
    }
    for (LocatedNode.Entry entry : section.entries()) {
      String key = entry.key().text();
      boolean isSwitch = PatroniKeys.SWITCHES.contains(key);
      if (key.equals("parameters") || (!isSwitch && PatroniYaml.isNull(entry.value()))) {
        continue;
      }
      if (isSwitch || key.equals("pg_ctl_timeout")) {
        LocatedNode.Entry taken = isSwitch ? PatroniFile.asSwitch(entry) : entry;
        result.take("agent.configuration.postgresql." + key, taken.value(), describe(taken));
      } else if (PatroniKeys.REPLACED_OF_POSTGRESQL.contains(key)) {
        result.replace(List.of("postgresql." + key));
      } else {
        result.ignore(List.of("postgresql." + key));
      }
    }
    parameters(Mappings.at(section, "parameters"));
  }

  private void parameters(LocatedNode.Mapping parameters) {
    List<LocatedNode.Entry> taken = new ArrayList<>();
    List<String> foreign = new ArrayList<>();
    for (LocatedNode.Entry entry : parameters.entries()) {
      String name = entry.key().text();
      if (ForeignParameters.contain(name)) {
        foreign.add(name);
      } else if (!PatroniYaml.isNull(entry.value())
          && !(entry.value() instanceof LocatedNode.Mapping)) {
        taken.add(new LocatedNode.Entry(entry.key(), parameter(entry.value())));
      }
    }
    List<String> descriptions = new ArrayList<>();
    if (!taken.isEmpty()) {
      descriptions.add(taken.size() + " PostgreSQL parameter" + (taken.size() == 1 ? "" : "s"));
    }
    if (!environment.sets("postgresql.parameters.max_connections")
        && taken.stream().noneMatch(each -> each.key().text().equals("max_connections"))) {
      taken.add(
          new LocatedNode.Entry(
              new LocatedNode.Scalar(dynamic.position(), "max_connections", false),
              new LocatedNode.Scalar(dynamic.position(), USUAL_MAX_CONNECTIONS, false)));
      descriptions.add("max_connections " + USUAL_MAX_CONNECTIONS);
    }
    result.take(
        "postgresql.parameters",
        new LocatedNode.Mapping(dynamic.position(), taken),
        String.join(", ", descriptions));
    result.replace(foreign);
  }

  /** Lists are joined with commas, and booleans get the words of postgresql.conf. */
  private static LocatedNode parameter(LocatedNode value) {
    if (value instanceof LocatedNode.Scalar scalar
        && !scalar.quoted()
        && scalar.text().matches("true|false")) {
      return new LocatedNode.Scalar(
          value.position(), PatroniYaml.isTruthy(value) ? "on" : "off", true);
    }
    return value instanceof LocatedNode.Sequence sequence
        ? new LocatedNode.Scalar(
            sequence.position(),
            sequence.items().stream()
                .filter(LocatedNode.Scalar.class::isInstance)
                .map(item -> ((LocatedNode.Scalar) item).text())
                .collect(Collectors.joining(", ")),
            true)
        : value;
  }

  private void localKeys() {
    for (LocatedNode.Entry entry : root.entries()) {
      String key = entry.key().text();
      if (PatroniKeys.STORES.contains(key) || PatroniKeys.REPLACED.contains(key)) {
        result.replace(List.of(key));
      } else if (key.equals("tags")) {
        tags();
      } else if (key.equals("bootstrap")) {
        result.ignore(
            Mappings.at(root, key).entries().stream()
                .map(each -> each.key().text())
                .filter(name -> !name.matches("dcs|initdb"))
                .map(name -> "bootstrap." + name)
                .toList());
      } else if (!key.equals("postgresql") && !isWatchdogOff(entry)) {
        result.ignore(List.of(key));
      }
    }
  }

  private boolean isWatchdogOff(LocatedNode.Entry entry) {
    return entry.key().text().equals("watchdog") && !file.usesWatchdog().orElse(true);
  }

  /**
   * Tags go to the node with the file's name, or else to the first one. An environment file that
   * has tags decides on all nodes that it does not name as the file does.
   */
  private void tags() {
    LocatedNode.Mapping tags = file.tags();
    boolean isDecided = environment.root().at("agent.tags").isPresent();
    List<String> nodes = isDecided ? environment.nodes() : environment.nodesOrDefaults();
    Optional<String> node =
        PatroniYaml.text(root, "name")
            .filter(nodes::contains)
            .or(() -> nodes.stream().filter(_ -> !isDecided).findFirst());
    List<LocatedNode.Entry> taken = new ArrayList<>(file.decidingTags().entries());
    tags.entry("replicatefrom")
        .filter(tag -> nodes.contains(PatroniYaml.joined(tag.value())))
        .ifPresent(taken::add);
    if (node.isPresent() && !taken.isEmpty()) {
      result.take(
          "agent.tags." + node.get(),
          new LocatedNode.Mapping(tags.position(), taken),
          taken.stream()
              .map(entry -> "tags." + describe(entry))
              .collect(Collectors.joining(", ", "", " of " + node.get())));
    }
    result.ignore(
        tags.entries().stream()
            .filter(entry -> !taken.contains(entry))
            .map(entry -> entry.key().text())
            .filter(tag -> !environment.tags().contains(tag))
            .map(tag -> "tags." + tag)
            .toList());
  }
}
