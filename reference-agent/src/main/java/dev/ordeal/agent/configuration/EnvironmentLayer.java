package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.ConfigurationLayer;
import dev.ordeal.yaml.Position;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The variables {@code PATRONI_…} as a layer of configuration. */
final class EnvironmentLayer {
  static final String PREFIX = "PATRONI_";

  private static final List<String> POSTGRESQL =
      List.of(
          "listen",
          "connect_address",
          "proxy_address",
          "data_dir",
          "config_dir",
          "bin_dir",
          "pgpass");

  /** Keys whose variable contains a list, in YAML, with or without its brackets. */
  private static final Set<String> LISTS = Set.of("allowlist", "hosts", "checks", "service_tags");

  /** Keys whose variable contains a map, in YAML, with or without its braces. */
  private static final Set<String> MAPS =
      Set.of(
          "static_fields",
          "loggers",
          "http_extra_headers",
          "https_extra_headers",
          "set_acls",
          "auth_data");

  /** A list of record attributes, unless it is a text with attributes in it. */
  private static final String FORMAT = "PATRONI_LOG_FORMAT";

  private final Map<String, String> environment;
  private final Map<String, Object> values = new LinkedHashMap<>();
  private final Map<String, ConfigurationLayer.Place> places = new LinkedHashMap<>();

  private EnvironmentLayer(Map<String, String> environment) {
    this.environment = environment;
  }

  /** The layer of these variables; problems name the variable as their file. */
  static ConfigurationLayer of(Map<String, String> environment) {
    var layer = new EnvironmentLayer(environment);
    layer.readAll();
    return new ConfigurationLayer(layer.values, layer.places);
  }

  private void readAll() {
    for (String key : List.of("scope", "name", "namespace")) {
      take(key, List.of(key));
    }
    // Names of earlier versions; current names take precedence.
    take("loglevel", List.of("log", "level"));
    take("logformat", List.of("log", "format"));
    take("log_datefmt", List.of("log", "dateformat"));
    List.of("log", "restapi", "ctl").forEach(this::section);
    POSTGRESQL.forEach(key -> take("postgresql_" + key, List.of("postgresql", key)));
    for (String program : PostgresqlSection.PROGRAMS) {
      take("postgresql_bin_" + program, List.of("postgresql", "bin_name", program));
    }
    for (String user : List.of("superuser", "replication", "rewind")) {
      take(user + "_username", List.of("postgresql", "authentication", user, "username"));
      take(user + "_password", List.of("postgresql", "authentication", user, "password"));
      for (String option : ServerUser.OPTIONS) {
        take(user + "_" + option, List.of("postgresql", "authentication", user, option));
      }
    }
    DcsSections.NAMES.forEach(this::section);
  }

  /** Every key of this section has a variable. */
  private void section(String section) {
    for (String key : KnownKeys.ROOT.section(section).orElseThrow().names()) {
      if (key.equals("authentication")) {
        take(section + "_username", List.of(section, key, "username"));
        take(section + "_password", List.of(section, key, "password"));
      } else {
        take(section + "_" + key, List.of(section, key));
      }
    }
  }

  private void take(String name, List<String> path) {
    String variable = PREFIX + name.toUpperCase(Locale.ROOT);
    String text = environment.get(variable);
    if (text == null || text.isEmpty()) {
      return;
    }
    Position position = new Position(variable, 1, 1);
    Map<String, Object> map = values;
    String joined = "";
    for (String key : path.subList(0, path.size() - 1)) {
      joined = ConfigurationLayer.join(joined, key);
      map = inner(map, key);
      places.putIfAbsent(joined, new ConfigurationLayer.Place(position, position));
    }
    map.put(path.getLast(), value(variable, path.getLast(), text));
    places.put(
        ConfigurationLayer.join(joined, path.getLast()),
        new ConfigurationLayer.Place(position, position));
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> inner(Map<String, Object> map, String key) {
    return (Map<String, Object>) map.computeIfAbsent(key, absent -> new LinkedHashMap<>());
  }

  private static Object value(String variable, String key, String text) {
    if (MAPS.contains(key)) {
      return yaml(text, Map.class).or(() -> yaml("{" + text + "}", Map.class)).orElse(text);
    }
    boolean list = LISTS.contains(key) || (variable.equals(FORMAT) && !text.contains("%("));
    return list
        ? yaml(text, List.class).or(() -> yaml("[" + text + "]", List.class)).orElse(text)
        : text;
  }

  private static Optional<Object> yaml(String text, Class<?> kind) {
    return PlainYaml.value(text).filter(kind::isInstance);
  }
}
