package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Imports from a {@code patroni.yml}, or from the output of {@code patronictl show-config}, the
 * settings that affect a failover. Keys that are absent have Patroni's own defaults, not Ordeal's.
 */
final class PatroniReader {
  private static final Set<String> FALSE = Set.of("off", "false", "no", "0");
  private static final String DATABASE = "ordeal";

  private final LocatedNode.Mapping root;
  private final LocatedNode.Mapping dynamic;
  private final List<String> nodes;
  private final Problems problems;
  private final ImportedSettings result;

  private PatroniReader(LocatedNode.Mapping root, List<String> nodes, Problems problems) {
    this.root = root;
    this.dynamic = dynamic(root);
    this.nodes = nodes;
    this.problems = problems;
    this.result = new ImportedSettings(root.position());
  }

  /**
   * The settings of {@code text}; empty, with the problem noted, if it is not a Patroni
   * configuration.
   *
   * @param file the name of the file in problems
   * @param nodes the names of nodes that the environment gives; one may be that of this file
   */
  static Optional<ImportedSettings> read(
      String file, String text, List<String> nodes, Problems problems) {
    int before = problems.size();
    Optional<LocatedNode> read = LocatedYaml.read(file, text, problems);
    if (read.isEmpty() || problems.size() > before) {
      return Optional.empty();
    }
    if (!(read.get() instanceof LocatedNode.Mapping root) || !isPatroni(root)) {
      return problems.none(
          read.get().position(),
          "this is not a Patroni configuration",
          "specify patroni.yml, or the output of `patronictl show-config`");
    }
    return Optional.of(new PatroniReader(root, nodes, problems).read())
        .filter(_ -> problems.size() == before);
  }

  private static boolean isPatroni(LocatedNode.Mapping root) {
    return root.entries().stream()
        .map(entry -> entry.key().text())
        .anyMatch(key -> PatroniKeys.LOCAL.contains(key) || PatroniKeys.TRANSLATED.contains(key));
  }

  private static boolean isLocal(LocatedNode.Mapping root) {
    return root.entries().stream()
        .anyMatch(entry -> PatroniKeys.LOCAL.contains(entry.key().text()));
  }

  private static LocatedNode.Mapping dynamic(LocatedNode.Mapping root) {
    return isLocal(root) ? mapping(mapping(root, "bootstrap"), "dcs") : root;
  }

  /** The mapping under {@code key}; an empty one if there is none. */
  private static LocatedNode.Mapping mapping(LocatedNode.Mapping parent, String key) {
    return parent.at(key).orElse(null) instanceof LocatedNode.Mapping mapping
        ? mapping
        : new LocatedNode.Mapping(parent.position(), List.of());
  }

  private ImportedSettings read() {
    result.take("agent.kind", root.position(), "patroni", "");
    seconds("agent.ttl", "ttl", "30");
    seconds("agent.loop-wait", "loop_wait", "10");
    seconds("agent.retry-timeout", "retry_timeout", "10");
    number("maximum_lag_on_failover", "1048576")
        .ifPresent(lag ->
            result.take(
                "replication.maximum-lag-on-failover",
                lag.position(),
                lag.text() + "B",
                "maximum_lag_on_failover " + lag.text()));
    synchronousMode();
    for (LocatedNode.Entry entry : dynamic.entries()) {
      String key = entry.key().text();
      if (isNull(entry.value()) || PatroniKeys.TRANSLATED.contains(key)) {
        continue;
      }
      if (PatroniKeys.PASSED_ON.contains(key)) {
        result.take("agent.configuration." + key, passedOn(entry), describe(entry));
      } else {
        result.ignore(List.of(key));
      }
    }
    postgresql();
    if (isLocal(root)) {
      localKeys();
    }
    return result;
  }

  private static boolean isNull(LocatedNode node) {
    return node instanceof LocatedNode.Scalar scalar
        && !scalar.quoted()
        && List.of("", "~", "null").contains(scalar.text());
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

  private void seconds(String path, String key, String usual) {
    number(key, usual)
        .ifPresent(
            time -> result.take(path, time.position(), time.text() + "s", key + " " + time.text()));
  }

  /** The whole number under {@code key} of the dynamic configuration. */
  private Optional<LocatedNode.Scalar> number(String key, String usual) {
    Optional<LocatedNode> value = dynamic.at(key).filter(node -> !isNull(node));
    if (value.isEmpty()) {
      return Optional.of(new LocatedNode.Scalar(dynamic.position(), usual, false));
    }
    if (value.get() instanceof LocatedNode.Scalar scalar && scalar.text().matches("\\d{1,15}")) {
      return Optional.of(scalar);
    }
    return problems.none(
        value.get().position(),
        "expected a whole number for `" + key + "`",
        "use a value such as " + usual);
  }

  private void synchronousMode() {
    Optional<LocatedNode.Scalar> mode = scalar(dynamic, "synchronous_mode");
    String word = mode.map(LocatedNode.Scalar::text).orElse("off").toLowerCase(Locale.ROOT);
    boolean strict =
        scalar(dynamic, "synchronous_mode_strict")
            .filter(value -> PatroniModes.isTrue(value.text()))
            .isPresent();
    String replication = PatroniModes.replication(word, strict);
    Position position = mode.map(LocatedNode.Scalar::position).orElse(dynamic.position());
    if (replication.equals(PatroniModes.ASYNCHRONOUS)) {
      result.take("replication.mode", position, replication, "synchronous_mode off");
      return;
    }
    Optional<LocatedNode.Scalar> standbys = number("synchronous_node_count", "1");
    if (standbys.isEmpty()) {
      return;
    }
    String count = standbys.get().text();
    result.take(
        "replication.mode",
        position,
        replication,
        "synchronous_mode %s%s, synchronous_node_count %s"
            .formatted(word, strict ? ", synchronous_mode_strict" : "", count));
    result.take("replication.standbys", standbys.get().position(), count, "");
    if (strict && replication.equals(PatroniModes.QUORUM)) {
      result.take(
          "agent.configuration.synchronous_mode_strict",
          new LocatedNode.Scalar(position, "true", false),
          "");
    }
  }

  private static Optional<LocatedNode.Scalar> scalar(LocatedNode.Mapping parent, String key) {
    return parent
        .at(key)
        .filter(LocatedNode.Scalar.class::isInstance)
        .map(LocatedNode.Scalar.class::cast);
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

  /** The local file wins, where Patroni reads it at all. */
  private void postgresql() {
    SequencedMap<String, LocatedNode.Entry> keys = new LinkedHashMap<>();
    SequencedMap<String, LocatedNode.Entry> parameters = new LinkedHashMap<>();
    LocatedNode.Mapping section = mapping(dynamic, "postgresql");
    section.entries().forEach(entry -> keys.put(entry.key().text(), entry));
    mapping(section, "parameters")
        .entries()
        .forEach(entry -> parameters.put(entry.key().text(), entry));
    if (isLocal(root)) {
      LocatedNode.Mapping local = mapping(root, "postgresql");
      local.entries().stream()
          .filter(entry -> !entry.key().text().equals("use_slots"))
          .forEach(entry -> keys.put(entry.key().text(), entry));
      mapping(local, "parameters").entries().stream()
          .filter(entry -> !ForeignParameters.isOnlyDynamic(entry.key().text()))
          .forEach(entry -> parameters.put(entry.key().text(), entry));
    }
    if (!keys.containsKey("use_pg_rewind")) {
      result.take(
          "agent.configuration.postgresql.use_pg_rewind",
          new LocatedNode.Scalar(section.position(), "false", false),
          "use_pg_rewind false");
    }
    keys.forEach((key, entry) -> {
      if (key.equals("parameters") || isNull(entry.value())) {
        return;
      }
      if (PatroniKeys.RETURNING.contains(key)) {
        result.take("agent.configuration.postgresql." + key, entry.value(), describe(entry));
      } else if (PatroniKeys.REPLACED_OF_POSTGRESQL.contains(key)) {
        result.replace(List.of("postgresql." + key));
      } else {
        result.ignore(List.of("postgresql." + key));
      }
    });
    parameters(parameters);
  }

  private void parameters(SequencedMap<String, LocatedNode.Entry> parameters) {
    List<LocatedNode.Entry> taken = new ArrayList<>();
    List<String> foreign = new ArrayList<>();
    parameters.forEach((name, entry) -> {
      if (ForeignParameters.contain(name)) {
        foreign.add(name);
      } else if (!isNull(entry.value())) {
        taken.add(new LocatedNode.Entry(entry.key(), joined(entry.value())));
      }
    });
    if (!taken.isEmpty()) {
      result.take(
          "postgresql.parameters",
          new LocatedNode.Mapping(taken.getFirst().key().position(), taken),
          taken.size() + (taken.size() == 1 ? " PostgreSQL parameter" : " PostgreSQL parameters"));
    }
    result.replace(foreign);
  }

  /** Patroni joins lists with commas. */
  private static LocatedNode joined(LocatedNode value) {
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
      if (PatroniKeys.STORES.contains(key)) {
        result.replace(List.of(key));
      } else if (PatroniKeys.REPLACED.contains(key)) {
        result.replace(List.of(key));
      } else if (key.equals("tags")) {
        tags(mapping(root, key));
      } else if (key.equals("bootstrap")) {
        result.ignore(
            mapping(root, key).entries().stream()
                .map(each -> each.key().text())
                .filter(name -> !name.equals("dcs"))
                .map(name -> "bootstrap." + name)
                .toList());
      } else if (!key.equals("postgresql") && !isWatchdogOff(entry)) {
        result.ignore(List.of(key));
      }
    }
  }

  private boolean isWatchdogOff(LocatedNode.Entry entry) {
    return entry.key().text().equals("watchdog")
        && scalar(mapping(root, "watchdog"), "mode")
            .filter(mode -> FALSE.contains(mode.text()))
            .isPresent();
  }

  /** Tags apply to the node whose file this is; the environment may have one of its name. */
  private void tags(LocatedNode.Mapping tags) {
    List<LocatedNode.Entry> set =
        tags.entries().stream()
            .filter(entry ->
                !(entry.value() instanceof LocatedNode.Scalar value)
                    || !FALSE.contains(value.text()))
            .toList();
    List<LocatedNode.Entry> deciding =
        set.stream()
            .filter(entry -> PatroniKeys.DECIDING_TAGS.contains(entry.key().text()))
            .toList();
    Optional<LocatedNode.Scalar> name =
        scalar(root, "name").filter(node -> nodes.contains(node.text()));
    if (name.isPresent() && !deciding.isEmpty()) {
      result.take(
          "agent.tags." + name.get().text(),
          new LocatedNode.Mapping(tags.position(), deciding),
          deciding.stream()
              .map(entry -> "tags." + describe(entry))
              .collect(Collectors.joining(", ", "", " of " + name.get().text())));
    }
    result.ignore(
        set.stream()
            .filter(entry -> name.isEmpty() || !deciding.contains(entry))
            .map(entry -> "tags." + entry.key().text())
            .toList());
  }
}
