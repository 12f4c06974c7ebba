package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.configuration.values.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts options of {@code initdb} and {@code pg_basebackup}, a list of names and one-pair maps,
 * or a map, to command-line arguments: {@code --data-checksums}, {@code --encoding=UTF8}.
 */
final class ToolOptions {
  static final Set<String> NOT_FOR_INITDB =
      Set.of("pgdata", "nosync", "pwfile", "sync-only", "version");
  static final Set<String> NOT_FOR_BASEBACKUP =
      Set.of(
          "pgdata",
          "format",
          "wal-method",
          "xlog-method",
          "gzip",
          "version",
          "dbname",
          "host",
          "port",
          "username",
          "password");

  private ToolOptions() {}

  /**
   * The arguments; options that the agent sets itself are ignored, with a problem noted.
   *
   * @param forbidden names without hyphens
   */
  static List<String> of(Section section, String key, Set<String> forbidden) {
    List<String> arguments = new ArrayList<>();
    Object value = section.value(key).orElse(List.of());
    if (!(value instanceof Map || value instanceof List)) {
      section.wrong(key, "expected a list of options");
      return arguments;
    }
    for (Object item : value instanceof List<?> list ? list : List.of(value)) {
      Map<?, ?> options = item instanceof Map<?, ?> map ? map : Map.of(item, "");
      options.forEach(
          (name, each) -> add(section, key, LenientValues.text(name), each, forbidden, arguments));
    }
    return arguments;
  }

  private static void add(
      Section section,
      String key,
      String name,
      Object value,
      Set<String> forbidden,
      List<String> arguments) {
    String bare = name.strip().replaceFirst("^-+", "");
    if (forbidden.contains(bare.replaceFirst("=.*", ""))) {
      section.wrong(key, "remove the option `" + bare + "`, which the agent sets itself");
      return;
    }
    if (value instanceof Map || value instanceof List) {
      section.wrong(key, "`" + bare + "` takes one value");
      return;
    }
    String text = LenientValues.text(value);
    arguments.add("--" + bare + (text.isEmpty() ? "" : "=" + text));
  }
}
