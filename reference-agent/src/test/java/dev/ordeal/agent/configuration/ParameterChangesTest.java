package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParameterChangesTest {
  private static SettingRow row(String name, String setting, String unit, String type) {
    return row(name, setting, unit, type, false);
  }

  private static SettingRow row(
      String name, String setting, String unit, String type, boolean pending) {
    return new SettingRow(
        name, setting, unit.isEmpty() ? Optional.empty() : Optional.of(unit), type, pending);
  }

  @ParameterizedTest
  @CsvSource({
    "bool, on, '', true, true",
    "bool, on, '', 1, true",
    "bool, off, '', on, false",
    "integer, 100, '', 100, true",
    "integer, 100, '', 0100, false",
    "integer, 100, '', 101, false",
    "integer, 16384, 8kB, 128MB, true",
    "integer, 16384, 8kB, 16384, true",
    "integer, 16384, 8kB, 129MB, false",
    "integer, 300, s, 5min, true",
    "integer, 1000, ms, 1s, true",
    "integer, 128, MB, 128, true",
    "integer, 1, MB, 1 GB, false",
    "integer, -1, kB, -1, true",
    "real, 0.9, '', 0.90, true",
    "real, 2, ms, 2ms, true",
    "real, 2, ms, 0.002s, true",
    "real, 2, ms, 3, false",
    "enum, replica, '', Replica, true",
    "enum, on, '', true, true",
    "enum, remote_apply, '', on, false",
    "string, a, '', a, true",
    "string, a, '', A, false",
    "string, '', '', '', true"
  })
  void values_are_compared_by_type_and_unit(
      String type, String setting, String unit, String wanted, boolean same) {
    assertThat(row("x", setting, unit, type).isAlready(wanted)).isEqualTo(same);
  }

  @ParameterizedTest
  @CsvSource({
    "integer, 100, '', 100",
    "integer, 16384, 8kB, 128MB",
    "integer, 4096, kB, 4MB",
    "integer, 1024, MB, 1GB",
    "integer, 1023, MB, 1023MB",
    "integer, 300, s, 5min",
    "integer, 86400, s, 1d",
    "integer, 1500, ms, 1500ms",
    "integer, 0, s, 0",
    "integer, -1, kB, -1",
    "real, 2, ms, 2ms",
    "real, 0.5, '', 0.5",
    "bool, on, '', on",
    "string, hello, '', hello",
    "enum, replica, '', replica"
  })
  void values_are_shown_in_readable_units(String type, String setting, String unit, String shown) {
    assertThat(row("x", setting, unit, type).shown()).isEqualTo(shown);
  }

  @Test
  void a_configured_value_is_shown_in_the_same_way() {
    assertThat(row("shared_buffers", "16384", "8kB", "integer").shown("262144kB"))
        .isEqualTo("256MB");
    assertThat(row("shared_buffers", "16384", "8kB", "integer").shown("much")).isEqualTo("much");
  }

  private static SortedMap<String, String> wanted(Map<String, String> parameters) {
    return new TreeMap<>(parameters);
  }

  @Test
  void pending_restart_is_what_the_server_says_and_what_stands_on_its_command_line() {
    assertThat(
            ParameterChanges.pendingRestart(
                wanted(
                    Map.of(
                        "shared_buffers", "256MB",
                        "max_connections", "200",
                        "max_wal_senders", "10",
                        "port", "5433",
                        "primary_conninfo", "host=b",
                        "hot_standby", "on")),
                List.of(
                    row("shared_buffers", "16384", "8kB", "integer", true),
                    row("max_connections", "100", "", "integer", false),
                    row("max_wal_senders", "10", "", "integer", false),
                    row("port", "5432", "", "integer", false),
                    row("huge_pages", "try", "", "enum", true),
                    row("wal_buffers", "512", "8kB", "integer", false),
                    row("primary_conninfo", "host=a", "", "string", true),
                    row("hot_standby", "off", "", "bool", true))))
        .isEqualTo(
            Map.of(
                "shared_buffers", Map.of("old_value", "128MB", "new_value", "256MB"),
                "max_connections", Map.of("old_value", "100", "new_value", "200"),
                "port", Map.of("old_value", "5432", "new_value", "5433"),
                "huge_pages", Map.of("old_value", "try", "new_value", "?")));
  }

  @Test
  void a_parameter_set_back_waits_no_more() {
    assertThat(
            ParameterChanges.pendingRestart(
                wanted(Map.of("max_connections", "100")),
                List.of(row("max_connections", "100", "", "integer", false))))
        .isEmpty();
  }
}
