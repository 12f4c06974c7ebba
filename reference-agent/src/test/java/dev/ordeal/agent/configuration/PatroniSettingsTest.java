package dev.ordeal.agent.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.PatroniPage;
import dev.ordeal.agent.policy.model.DynamicSettings.Timing;
import dev.ordeal.agent.policy.model.Tags;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The agent knows every setting that {@code docs/agent/patroni.md} lists as supported. */
class PatroniSettingsTest {
  @Test
  void every_setting_of_the_page_may_stand_in_a_file() {
    assertThat(taken("setting"))
        .hasSizeGreaterThan(100)
        .filteredOn(name -> !name.startsWith("METHOD."))
        .allSatisfy(name -> assertThat(isKnown(KnownKeys.ROOT, name)).as(name).isTrue());
  }

  @Test
  void every_dynamic_setting_of_the_page_may_stand_in_the_store() {
    assertThat(taken("dynamic"))
        .hasSizeGreaterThan(30)
        .allSatisfy(name -> assertThat(isKnown(KnownKeys.DYNAMIC, name)).as(name).isTrue());
  }

  @Test
  void the_page_gives_the_least_times_of_the_agent_and_of_patroni() {
    Timing ours = TimingRules.LEAST_OF_REFERENCE_AGENT;
    Timing theirs = TimingRules.LEAST_OF_PATRONI;
    assertThat(PatroniPage.answer("dynamic", "ttl"))
        .contains(from(ours.timeToLive(), theirs.timeToLive()));
    assertThat(PatroniPage.answer("dynamic", "loop_wait"))
        .contains(from(ours.loopWait(), theirs.loopWait()));
    assertThat(PatroniPage.answer("dynamic", "retry_timeout"))
        .contains(from(ours.retryTimeout(), theirs.retryTimeout()));
  }

  private static String from(Duration ours, Duration theirs) {
    return "otherwise: minimum "
        + BigDecimal.valueOf(ours.toMillis(), 3).stripTrailingZeros().toPlainString()
        + " s (Patroni: "
        + theirs.toSeconds()
        + " s)";
  }

  @Test
  void every_variable_of_the_page_changes_the_configuration() {
    assertThat(PatroniPage.names("variable", "same"))
        .hasSizeGreaterThan(80)
        .allSatisfy(name ->
            assertThat(EnvironmentLayer.of(Map.of(name, "1")).values()).as(name).isNotEmpty());
  }

  @Test
  void every_tag_of_the_page_means_something() {
    assertThat(PatroniPage.names("tag", "same"))
        .hasSizeGreaterThan(6)
        .allSatisfy(name ->
            assertThat(List.of(meaning(name, true), meaning(name, 0)))
                .as(name)
                .anyMatch(meaning -> !meaning.equals(meaning(Tags.NONE))));
  }

  private static List<String> taken(String kind) {
    return Stream.concat(
            PatroniPage.names(kind, "same").stream(), PatroniPage.names(kind, "otherwise").stream())
        .toList();
  }

  private static boolean isKnown(KnownKeys keys, String name) {
    int dot = name.indexOf('.');
    if (dot < 0) {
      return keys.names().contains(name);
    }
    Optional<KnownKeys> section = keys.section(name.substring(0, dot));
    return section
        .filter(inner -> inner.free() || isKnown(inner, name.substring(dot + 1)))
        .isPresent();
  }

  private static List<Object> meaning(String name, Object value) {
    return meaning(new Tags(Map.of(name, value)));
  }

  private static List<Object> meaning(Tags tags) {
    return List.of(
        tags.noFailover(),
        tags.failoverPriority(),
        tags.noSync(),
        tags.syncPriority(),
        tags.noLoadBalance(),
        tags.cloneFrom(),
        tags.noStream(),
        tags.replicateFrom());
  }
}
