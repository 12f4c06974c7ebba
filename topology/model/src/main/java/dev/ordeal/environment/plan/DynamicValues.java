package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Set;

/**
 * Refuses a value of a dynamic setting that an agent cannot read. The agent would use another value
 * and say so only in its log, so the run would test something else than the file says.
 */
public final class DynamicValues {
  private static final String SWITCH = "on|off|true|false|yes|no|1|0";
  private static final String NUMBER = "[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]+)?";

  private record Kind(String name, String form, String hint, Set<String> settings) {}

  /** The units are PostgreSQL's, which are fewer than those of Ordeal's own keys. */
  private static final List<Kind> KINDS =
      List.of(
          new Kind(
              "a switch",
              "(?i)" + SWITCH,
              "write `on` or `off`",
              Set.of(
                  "check_timeline",
                  "failsafe_mode",
                  FastFailoverSetting.NAME,
                  "pause",
                  "synchronous_mode_strict")),
          new Kind(
              "a mode",
              "(?i)quorum|" + SWITCH,
              "write `on`, `off` or `quorum`",
              Set.of("synchronous_mode")),
          new Kind(
              "a time",
              NUMBER + " *(ms|s|min|h|d)?",
              "write a number of seconds, or add the unit `ms`, `s`, `min`, `h` or `d`",
              Set.of(
                  FastFailoverSetting.TIMEOUT,
                  "loop_wait",
                  "master_start_timeout",
                  "master_stop_timeout",
                  "member_slots_ttl",
                  "primary_health_timeout",
                  "primary_race_backoff",
                  "primary_start_timeout",
                  "primary_stop_timeout",
                  "retry_timeout",
                  "ttl")),
          new Kind(
              "a size",
              NUMBER + " *(B|kB|MB|GB|TB)?",
              "write a number of bytes",
              Set.of("maximum_lag_on_failover", "maximum_lag_on_syncnode")),
          new Kind(
              "a number",
              NUMBER,
              "write it in digits",
              Set.of("max_timelines_history", "synchronous_node_count")));

  private DynamicValues() {}

  /**
   * @param value a scalar of YAML or JSON; null removes the setting
   */
  public static void check(String setting, String value, Position place, Problems problems) {
    for (Kind kind : KINDS) {
      if (kind.settings.contains(setting) && !StoredInput.contains(place)) {
        String text = String.valueOf(DynamicConfiguration.scalar(value)).strip();
        if (!text.equals("null") && !text.matches(kind.form)) {
          problems.add(place, "`%s` is not %s: %s".formatted(setting, kind.name, text), kind.hint);
        }
      }
    }
  }
}
