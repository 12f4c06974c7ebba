package dev.ordeal.agent.configuration;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** Compares the configured parameters with those of a running server. */
public final class ParameterChanges {
  private ParameterChanges() {}

  /**
   * The changes that still need a restart after a reload: those that the server reports for its
   * files, and those of its command line, which it cannot detect. Recovery parameters and {@code
   * hot_standby} are ignored.
   *
   * @param wanted as configured, on the command line and in the file; a replica may have had to
   *     start with greater values
   * @param rows of {@code pg_settings}
   * @return parameter → {@code old_value}, {@code new_value}; {@code ?} if the new one is unknown
   */
  public static SortedMap<String, Map<String, String>> pendingRestart(
      SortedMap<String, String> wanted, Collection<SettingRow> rows) {
    SortedMap<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    values.putAll(wanted);
    SortedMap<String, Map<String, String>> pending = new TreeMap<>();
    for (SettingRow row : rows) {
      String value = values.get(row.name());
      boolean differs = value != null && !row.isAlready(value);
      boolean waits =
          row.pendingRestart() || (differs && CommandLineParameter.isOnCommandLine(row.name()));
      if (waits
          && !RecoveryParameters.NAMES.contains(row.name())
          && !row.name().equals("hot_standby")) {
        SequencedMap<String, String> change = new LinkedHashMap<>();
        change.put("old_value", row.shown());
        change.put("new_value", value != null && differs ? row.shown(value) : "?");
        pending.put(row.name(), change);
      }
    }
    return pending;
  }
}
