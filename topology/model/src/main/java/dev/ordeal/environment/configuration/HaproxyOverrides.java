package dev.ordeal.environment.configuration;

import dev.ordeal.environment.configuration.HaproxyFile.Line;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.configuration.HaproxyFile.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The directives of a {@code haproxy.cfg} that the keys of an environment's proxy replace. */
public final class HaproxyOverrides {
  private static final Map<String, String> KEY_OF_OPTION =
      Map.of(
          "inter",
          "check-interval",
          "fastinter",
          "interval-while-changing",
          "downinter",
          "interval-while-down",
          "fall",
          "fall",
          "rise",
          "rise",
          "on-marked-down",
          "shutdown-sessions",
          "port",
          "check",
          "track",
          "check");
  private static final Map<String, Predicate<Line>> LINES_OF_KEY =
      Map.of(
          "check", HaproxyCheck::isPart,
          "check-timeout", line -> line.is("timeout", "check"),
          "connect-timeout", line -> line.is("timeout", "connect"),
          "idle-timeout",
              line -> line.is("timeout") && line.text(1).matches("client|server|tunnel"),
          "retries", line -> line.is("retries"),
          "redispatch",
              line -> line.is("option", "redispatch") || line.is("no", "option", "redispatch"));

  private HaproxyOverrides() {}

  /** {@code section} and its defaults without what {@code keys} replace, even if it is invalid. */
  public static Section without(Set<String> keys, Section section) {
    return new Section(
        section.header(),
        section.own().stream()
            .filter(line ->
                keys.stream()
                    .noneMatch(key -> LINES_OF_KEY.getOrDefault(key, _ -> false).test(line)))
            .map(line -> HaproxyServer.hasOptions(line) ? withoutOptions(keys, line) : line)
            .toList(),
        section.defaults().map(defaults -> without(keys, defaults)));
  }

  private static Line withoutOptions(Set<String> keys, Line line) {
    List<Word> words = new ArrayList<>();
    for (int i = 0; i < line.words().size(); i++) {
      if (i >= HaproxyServer.firstOption(line)
          && keys.contains(KEY_OF_OPTION.getOrDefault(line.text(i), ""))) {
        i++;
      } else {
        words.add(line.words().get(i));
      }
    }
    return new Line(words);
  }
}
