package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.DynamicSettings.Slots;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The agent drops every slot that is neither permanent nor ignored. */
class SlotsReaderTest {
  private static final Map<String, Object> PHYSICAL = Map.of("type", "physical");
  private static final String LOGICAL = "{'slots': {'a': {'database': 'd', 'plugin': 'p'}}}";

  private static DynamicReader.Reading read(String json, String before) {
    return DynamicReader.read(
        object(json), object(before), Local.minimal(), false, KnownParameters.UNCHECKED);
  }

  private static Slots slots(String json, String before) {
    return read(json, before).settings().slots();
  }

  private static Map<String, Object> object(String json) {
    return Json.object(json.replace('\'', '"')).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "0", "0.0", "false", "''", "[]", "{}"})
  void a_slot_with_an_empty_value_is_physical(String value) {
    DynamicReader.Reading reading = read("{'slots': {'a': " + value + "}}", "{}");
    assertThat(reading.settings().slots().permanent()).isEqualTo(Map.of("a", PHYSICAL));
    assertThat(reading.warnings()).isEmpty();
  }

  @Test
  void an_invalid_value_elsewhere_keeps_a_slot_without_a_value() {
    String bare = "{'slots': {'bare': null}}";
    var reading = read("{'slots': {'bare': null}, 'maximum_lag_on_failover': 'lots'}", bare);
    assertThat(reading.settings().slots().permanent()).containsOnlyKeys("bare");
    assertThat(slots(Json.text(reading.configuration()), "{}").permanent())
        .as("as saved for the next start")
        .containsOnlyKeys("bare");
    assertThat(slots("{'slots': {'bare': 'yes'}}", bare).permanent()).containsOnlyKeys("bare");
    assertThat(slots("{'slots': ['bare']}", bare).permanent()).containsOnlyKeys("bare");
  }

  @Test
  void a_slot_with_database_and_plugin_is_logical_without_saying_so() {
    assertThat(read(LOGICAL, "{}").settings().logicalSlots()).containsOnlyKeys("a");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type': 'logical', 'database': 'd'}",
        "{'type': 'logical', 'database': 'd', 'plugin': ''}",
        "{'type': 'logicl', 'database': 'd', 'plugin': 'p'}",
        "'logical'"
      })
  void an_invalid_slot_keeps_its_previous_definition_or_is_left_alone(String value) {
    String invalid = "{'slots': {'a': " + value + "}}";
    assertThat(slots(invalid, LOGICAL)).isEqualTo(slots(LOGICAL, "{}"));
    assertThat(slots(invalid, "{}").permanent()).isEmpty();
    assertThat(slots(invalid, "{}").ignored()).containsExactly(Map.of("name", "a"));
    assertThat(read(invalid, "{}").warnings())
        .singleElement()
        .asString()
        .startsWith("`slots.a` is")
        .endsWith("the slot will be neither created nor dropped");
  }

  @ParameterizedTest
  @CsvSource({
    "slots, expected a mapping",
    "ignore_slots, 'expected a list of entries with name, type, database or plugin'"
  })
  void no_slot_is_dropped_while_it_is_unknown_which_are_wanted(String key, String expected) {
    DynamicReader.Reading reading = read("{'" + key + "': 'name'}", "{}");
    assertThat(reading.settings().slots().ignored()).containsExactly(Map.of());
    assertThat(reading.warnings())
        .containsExactly("`%s` is `name`; %s; no slots will be dropped".formatted(key, expected));
  }

  @Test
  void a_matcher_compares_texts_and_only_the_four_properties() {
    assertThat(slots("{'ignore_slots': [{'name': 2024, 'comment': 'CDC'}]}", "{}").ignored())
        .containsExactly(Map.of("name", "2024"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"permanent_slots", "permanent_replication_slots"})
  void an_old_key_takes_precedence_as_in_patroni(String key) {
    assertThat(slots("{'" + key + "': {'old': 0}, 'slots': {'new': 0}}", "{}").permanent())
        .containsOnlyKeys("old");
  }
}
