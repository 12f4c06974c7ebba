package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.ConfigurationLayer;
import dev.ordeal.agent.configuration.values.HostAndPort;
import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.configuration.values.Section;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Suggestion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/**
 * The result of {@code --validate-config}: everything that keeps the agent from starting, and what
 * it would ignore silently, such as misspelt keys. A key that resembles no known one is only a
 * warning, since deployment tools keep their own values in the file.
 */
public final class ConfigurationCheck {
  private static final Set<String> LOCAL_ONLY =
      Set.of("127.0.0.1", "0.0.0.0", "*", "::", "::1", "localhost");
  private static final Pattern ATTRIBUTE = Pattern.compile("%\\((\\w+)\\)");

  private final ConfigurationLayer document;
  private final Problems problems;
  private final Problems warnings = new Problems();

  /** One line each; only problems make a configuration invalid. */
  public record Findings(List<String> problems, List<String> warnings) {}

  private ConfigurationCheck(ConfigurationLayer document, Problems problems) {
    this.document = document;
    this.problems = problems;
  }

  /** The {@link #problems} and the warnings. */
  public static Findings of(Optional<Path> path, Map<String, String> environment) {
    var problems = new Problems();
    var check =
        new ConfigurationCheck(
            ConfigurationReader.documents(path, environment, problems), problems);
    if (problems.isEmpty()) {
      check.check();
    }
    return new Findings(lines(problems), lines(check.warnings));
  }

  private static List<String> lines(Problems found) {
    return found.inOrder().stream().map(Problem::toString).toList();
  }

  /** The configuration of file and environment together, as YAML, passwords included. */
  public static String merged(Optional<Path> path, Map<String, String> environment)
      throws BadConfiguration {
    var problems = new Problems();
    ConfigurationLayer document = ConfigurationReader.documents(path, environment, problems);
    if (!problems.isEmpty()) {
      throw new BadConfiguration(problems.inOrder());
    }
    var settings = DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).build();
    return new Dump(settings).dumpToString(document.values());
  }

  private void check() {
    Section root = Section.of(document, problems);
    Optional<LocalConfiguration> local = LocalConfiguration.of(root, Path.of("/"));
    keys("", document.values(), allowed());
    addresses(root.section("restapi"));
    addresses(root.section("postgresql"));
    users();
    format();
    local
        .flatMap(LocalConfiguration::dcsWarning)
        .ifPresent(warning -> problems.add(document.keyAt(""), warning, ""));
    local.ifPresent(this::programs);
    local.ifPresent(this::tags);
    local.ifPresent(this::dynamic);
    local.ifPresent(this::watchdog);
  }

  /** The known keys, and the sections that this file names itself for custom methods. */
  private KnownKeys allowed() {
    KnownKeys postgresql = KnownKeys.ROOT.section("postgresql").orElseThrow();
    for (String method : methodsOf("postgresql", "create_replica_methods")) {
      postgresql = postgresql.with(method, KnownKeys.FREE);
    }
    KnownKeys bootstrap = KnownKeys.ROOT.section("bootstrap").orElseThrow();
    for (String method : methodsOf("bootstrap", "method")) {
      bootstrap = bootstrap.with(method, KnownKeys.FREE);
    }
    return KnownKeys.ROOT.with("postgresql", postgresql).with("bootstrap", bootstrap);
  }

  private List<String> methodsOf(String section, String key) {
    Object value =
        LenientValues.mapOf(document.values().getOrDefault(section, Map.of()))
            .getOrDefault(key, List.of());
    return LenientValues.texts(value).stream()
        .filter(method -> !method.equals("basebackup") && !method.equals("initdb"))
        .toList();
  }

  private void keys(String path, Map<String, Object> values, KnownKeys known) {
    values.forEach((key, value) -> {
      String inner = ConfigurationLayer.join(path, key);
      if (!known.free() && !known.names().contains(key) && !inner.equals("bootstrap.users")) {
        String unknown = "unknown key `" + inner + "`";
        if (Suggestion.nearest(key, known.names()).isPresent()) {
          problems.add(document.keyAt(inner), unknown, Suggestion.hint(key, known.names()));
        } else {
          warnings.add(document.keyAt(inner), "warning: " + unknown + " is ignored", "");
        }
      }
      known
          .section(key)
          .filter(section -> value instanceof Map)
          .ifPresent(section -> keys(inner, LenientValues.mapOf(value), section));
    });
  }

  /** Other members cannot connect to a loopback or wildcard address. */
  private void addresses(Section section) {
    section
        .text("connect_address")
        .flatMap(text -> HostAndPort.parse(text, 1))
        .filter(address -> LOCAL_ONLY.contains(address.host()))
        .ifPresent(address ->
            section.wrong(
                "connect_address", "use an address at which other members can reach this node"));
  }

  private void users() {
    if (LenientValues.mapOf(document.values().getOrDefault("bootstrap", Map.of()))
        .containsKey("users")) {
      problems.add(
          document.keyAt("bootstrap.users"),
          "`bootstrap.users` is not supported",
          "create users with a `post_bootstrap` command");
    }
  }

  private void format() {
    Object format =
        LenientValues.mapOf(document.values().getOrDefault("log", Map.of()))
            .getOrDefault("format", List.of());
    Map<String, String> named = new LinkedHashMap<>();
    if (format instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        String at = "log.format[" + i + "]";
        if (list.get(i) instanceof Map<?, ?> pair) {
          pair.keySet().forEach(attribute -> named.put(LenientValues.text(attribute), at));
        } else {
          named.put(LenientValues.text(list.get(i)), at);
        }
      }
    } else {
      Matcher attributes = ATTRIBUTE.matcher(LenientValues.text(format));
      while (attributes.find()) {
        named.put(attributes.group(1), "log.format");
      }
    }
    named.forEach((attribute, at) -> {
      if (!LogSection.ATTRIBUTES.contains(attribute)) {
        problems.add(
            document.valueAt(at),
            "unknown log record attribute `" + attribute + "`",
            Suggestion.hint(attribute, LogSection.ATTRIBUTES));
      }
    });
  }

  /** Without {@code bin_dir} nothing is checked: the service may have another {@code PATH}. */
  private void programs(LocalConfiguration local) {
    var programs = local.postgresql().programs();
    programs
        .directory()
        .filter(folder -> !folder.toString().isEmpty())
        .ifPresent(folder -> {
          List<String> missing =
              PostgresqlSection.PROGRAMS.stream()
                  .filter(program -> !program.equals("pg_rewind"))
                  .map(program -> programs.names().getOrDefault(program, program))
                  .filter(name -> !Files.isExecutable(folder.resolve(name)))
                  .toList();
          if (!missing.isEmpty()) {
            problems.add(
                document.valueAt("postgresql.bin_dir"),
                "`postgresql.bin_dir` does not contain " + String.join(", ", missing),
                "use the directory that `pg_config --bindir` prints");
          }
        });
  }

  private void tags(LocalConfiguration local) {
    TagRules.warnings(local.tags())
        .forEach(warning -> problems.add(document.keyAt("tags"), warning, ""));
  }

  /** Checks an enabled device against the initial times of the cluster. */
  private void watchdog(LocalConfiguration local) {
    Map<String, Object> initial = local.bootstrap().map(BootstrapSection::dcs).orElse(Map.of());
    boolean enabled =
        document.values().containsKey("watchdog")
            && local.watchdog().mode() != WatchdogSection.Mode.OFF;
    if (enabled && !initial.isEmpty()) {
      DynamicSettings settings = DynamicReader.of(initial, local);
      local
          .watchdog()
          .against(settings.timing().timeToLive(), settings.timing().loopWait())
          .ifPresent(reason ->
              problems.add(
                  document.keyAt("watchdog"), "the watchdog cannot be used: " + reason, ""));
    }
  }

  /** Checks the initial dynamic configuration by the rules that apply later. */
  private void dynamic(LocalConfiguration local) {
    Map<String, Object> initial = local.bootstrap().map(BootstrapSection::dcs).orElse(Map.of());
    Position here = document.keyAt(initial.isEmpty() ? "postgresql" : "bootstrap.dcs");
    DynamicReader.read(initial, local, false)
        .warnings()
        .forEach(warning -> problems.add(here, warning, ""));
  }
}
