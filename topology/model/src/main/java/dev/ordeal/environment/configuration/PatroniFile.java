package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedNode.Mapping;
import dev.ordeal.yaml.LocatedNode.Scalar;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A configuration of Patroni, with the meaning that Patroni gives it. The harness reads every
 * {@code patroni.yml} through this class; the reference agent has its own reader.
 *
 * @param root as {@link PatroniYaml} reads it
 * @param isLocal true for a {@code patroni.yml}, false for the output of {@code patronictl
 *     show-config}
 */
public record PatroniFile(Mapping root, boolean isLocal) {
  /** The variable that takes the place of the file. */
  public static final String VARIABLE = "PATRONI_CONFIGURATION";

  private static final Pattern VERSION_IN_PATH =
      Pattern.compile("(?:postgresql|pgsql|postgres|pg)[/-]?(1\\d)(?!\\d)");
  private static final int CHECKSUMS_BY_DEFAULT_SINCE = 18;

  private static final Mapping EMPTY = new Mapping(new Position("", 1, 1), List.of());

  /** Empty if {@code document} has none of Patroni's keys. */
  public static Optional<PatroniFile> of(LocatedNode document) {
    if (!(document instanceof Mapping root)) {
      return Optional.empty();
    }
    boolean isLocal = hasAny(root, PatroniKeys.LOCAL) || hasAny(root, PatroniKeys.STORES);
    return isLocal || hasAny(root, PatroniKeys.TRANSLATED) || hasAny(root, PatroniKeys.PASSED_ON)
        ? Optional.of(new PatroniFile(root, isLocal))
        : Optional.empty();
  }

  private static boolean hasAny(Mapping root, Set<String> keys) {
    return root.entries().stream().anyMatch(entry -> keys.contains(entry.key().text()));
  }

  /**
   * The local configuration of a process: its files with the {@code PATRONI_*} variables on top;
   * without files {@link #VARIABLE} alone; without that the variables alone.
   *
   * @param files the texts of the file, or of the files in the folder, that its argument names
   */
  public static PatroniFile ofProcess(List<String> files, Map<String, String> variables) {
    Mapping root =
        (files.isEmpty() ? List.of(variables.getOrDefault(VARIABLE, "")) : files)
            .stream().map(PatroniFile::parse).reduce(EMPTY, Mappings::patched);
    boolean usesVariables = !files.isEmpty() || root.entries().isEmpty();
    return new PatroniFile(
        usesVariables ? PatroniVariables.of(variables).reduce(root, Mappings::patched) : root,
        true);
  }

  /** Problems are dropped: they would quote the text, which has passwords. */
  private static Mapping parse(String text) {
    return PatroniYaml.read("", text, new Problems()).orElse(null) instanceof Mapping root
        ? root
        : EMPTY;
  }

  /** The keys that lead to a dynamic setting in this file. */
  public String pathOf(String setting) {
    return isLocal ? "bootstrap.dcs." + setting : setting;
  }

  /** The dynamic configuration; for a local file, the one with which a cluster begins. */
  Mapping dynamic() {
    if (!isLocal) {
      return root;
    }
    Mapping written = Mappings.at(root, "bootstrap.dcs");
    return usesCitus() ? Mappings.merged(written, parse("synchronous_mode: quorum")) : written;
  }

  /** Patroni ignores the section if it is incomplete. Citus makes synchronous mode the default. */
  public boolean usesCitus() {
    return root.at("citus.group").isPresent() && root.at("citus.database").isPresent();
  }

  /** Reports a cluster that cannot be tested, since it never has a primary that is replaced. */
  public void checkFailsOver(Problems problems) {
    if (isOn("pause")) {
      problems.add(
          dynamic().at("pause").orElseThrow().position(),
          "the cluster is paused, so it does not fail over at all",
          "run `patronictl resume`, or remove this line");
    } else if (Stream.of("host", "port", "restore_command")
        .flatMap(key -> dynamic().at("standby_cluster." + key).stream())
        .anyMatch(PatroniYaml::isTruthy)) {
      problems.add(
          dynamic().at("standby_cluster").orElseThrow().position(),
          "a standby cluster accepts no writes",
          "remove this key to test it as after its promotion");
    }
  }

  /**
   * The section {@code postgresql} in effect. The local one wins, where Patroni reads it at all.
   */
  Mapping postgresql() {
    return postgresqlWith(this);
  }

  /** The value in effect of a dynamic setting, such as {@code postgresql.use_slots}. */
  public Optional<String> setting(String path) {
    return path.startsWith("postgresql.")
        ? PatroniYaml.text(postgresql(), path.substring("postgresql.".length()))
        : PatroniYaml.text(dynamic(), path);
  }

  /** The section {@code postgresql} that is in effect with another dynamic configuration. */
  public Mapping postgresqlWith(PatroniFile shown) {
    Mapping local = Mappings.at(isLocal ? root : EMPTY, "postgresql");
    return Mappings.patched(
        Mappings.at(shown.dynamic(), "postgresql"),
        Mappings.without(
            Mappings.without(local, "use_slots"::equals),
            "parameters",
            ForeignParameters::isOnlyDynamic));
  }

  public boolean isOn(String setting) {
    return setting(setting).filter(PatroniModes::isTrue).isPresent();
  }

  /** A dynamic setting without its fraction; {@code usual} if absent, empty if not a number. */
  public Optional<Long> number(String key, long usual) {
    if (dynamic().at(key).filter(node -> !PatroniYaml.isNull(node)).isEmpty()) {
      return Optional.of(usual);
    }
    return setting(key)
        .filter(text -> text.matches("-?\\d{1,15}(\\.\\d+)?"))
        .map(text -> Long.valueOf(text.replaceFirst("\\..*", "")));
  }

  /** The times before Patroni adjusts them; empty if one of them is not a number. */
  public Optional<PatroniTimes> times() {
    Optional<Long> ttl = number("ttl", PatroniTimes.USUAL.ttl());
    Optional<Long> loopWait = number("loop_wait", PatroniTimes.USUAL.loopWait());
    Optional<Long> retryTimeout = number("retry_timeout", PatroniTimes.USUAL.retryTimeout());
    return ttl.isPresent() && loopWait.isPresent() && retryTimeout.isPresent()
        ? Optional.of(new PatroniTimes(ttl.get(), loopWait.get(), retryTimeout.get()))
        : Optional.empty();
  }

  /** The replication mode in the words of environment files. */
  public String replication() {
    return PatroniModes.replication(
        setting("synchronous_mode").orElse("off"), isOn("synchronous_mode_strict"));
  }

  /** The store that Patroni uses; empty if no section names one. */
  public Optional<PatroniStore> store() {
    return PatroniStore.in(root);
  }

  /** The major version that the paths of PostgreSQL name. */
  public Optional<Integer> postgresqlVersion() {
    return Stream.of("postgresql.bin_dir", "postgresql.data_dir", "postgresql.config_dir")
        .flatMap(key -> PatroniYaml.text(root, key).stream())
        .flatMap(path -> VERSION_IN_PATH.matcher(path).results())
        .map(found -> Integer.valueOf(found.group(1)))
        .findFirst();
  }

  /** The port on which PostgreSQL listens, if the file names it. */
  public Optional<Integer> postgresqlPort() {
    return PatroniYaml.text(root, "postgresql.listen")
        .filter(listen -> listen.matches(".*:\\d{1,5}"))
        .map(listen -> Integer.valueOf(listen.substring(listen.lastIndexOf(':') + 1)));
  }

  /**
   * Whether {@code bootstrap} creates a cluster with data checksums; empty if it does not run
   * initdb, or leaves them to the default of an unknown version.
   */
  public Optional<Boolean> dataChecksums(Optional<Integer> postgresqlVersion) {
    if (root.at("bootstrap").isEmpty()
        || !PatroniYaml.text(root, "bootstrap.method").orElse("initdb").equals("initdb")) {
      return Optional.empty();
    }
    List<String> options =
        List.of(root.at("bootstrap.initdb").map(PatroniYaml::joined).orElse("").split(",", -1));
    return options.contains("data-checksums") || options.contains("no-data-checksums")
        ? Optional.of(
            options.lastIndexOf("data-checksums") > options.lastIndexOf("no-data-checksums"))
        : postgresqlVersion.map(PatroniFile::hasChecksumsByDefault);
  }

  /** Whether initdb of this major version enables data checksums without an option. */
  public static boolean hasChecksumsByDefault(int postgresqlVersion) {
    return postgresqlVersion >= CHECKSUMS_BY_DEFAULT_SINCE;
  }

  /**
   * Empty in the default mode, which uses a device if there is one. Patroni takes an unknown mode
   * for off.
   */
  public Optional<Boolean> usesWatchdog() {
    return PatroniYaml.text(root, "watchdog.mode")
        .filter(mode -> !mode.matches("(?i)auto(matic)?"))
        .map(mode -> mode.matches("(?i)required?"));
  }

  /** The tags that have an effect; switches are {@code true} or {@code false}. */
  public Mapping tags() {
    Mapping tags = Mappings.at(root, "tags");
    return new Mapping(
        tags.position(),
        tags.entries().stream()
            .filter(tag -> hasEffect(tag, tags))
            .map(tag -> tag.key().text().startsWith("no") ? asSwitch(tag) : tag)
            .toList());
  }

  /** The tags that decide a failover and that name no other node. */
  public Mapping decidingTags() {
    return Mappings.without(tags(), tag -> !PatroniKeys.DECIDING_TAGS.contains(tag));
  }

  /** A priority of 0 excludes a node, unless {@code nofailover} or {@code nosync} is false. */
  private static boolean hasEffect(LocatedNode.Entry tag, Mapping tags) {
    String name = tag.key().text();
    return !PatroniYaml.isNull(tag.value())
        && (PatroniYaml.isTruthy(tag.value())
            || name.endsWith("_priority")
            || tags.entry(name.replaceFirst("^no", "") + "_priority").isPresent());
  }

  /** Patroni parses two switches; for the others, any value that is not empty is true. */
  static LocatedNode.Entry asSwitch(LocatedNode.Entry entry) {
    boolean isOn =
        entry.key().text().matches("use_slots|nostream")
            ? entry.value() instanceof Scalar value && PatroniModes.isTrue(value.text())
            : PatroniYaml.isTruthy(entry.value());
    return new LocatedNode.Entry(
        entry.key(), new Scalar(entry.value().position(), Boolean.toString(isOn), false));
  }

  /** Without the values, which include passwords. */
  @Override
  public String toString() {
    return root.position().file();
  }
}
