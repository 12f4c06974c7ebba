package dev.ordeal.agent.configuration;

import static dev.ordeal.agent.configuration.TimingRules.LEAST_OF_PATRONI;
import static dev.ordeal.agent.configuration.TimingRules.LEAST_OF_REFERENCE_AGENT;
import static dev.ordeal.agent.configuration.TimingRules.corrected;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.policy.model.DynamicSettings.Timing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimingRulesTest {
  private final List<String> warnings = new ArrayList<>();

  private static Timing timing(String ttl, String loopWait, String retryTimeout) {
    return new Timing(
        LenientValues.duration(ttl).orElseThrow(),
        LenientValues.duration(loopWait).orElseThrow(),
        LenientValues.duration(retryTimeout).orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({
    "30, 10, 10,   30, 10, 10",
    "5, 1, 2,      5, 1, 2",
    "2, 1, 0.5,    2, 1, 0.5",
    "2, 0.5, 0.5,  2, 0.5, 0.5",
    "5, 10, 10,    5, 1, 2",
    "2, 1, 1,      2, 1, 0.5",
    "2, 0.5, 10,   2, 0.5, 0.75",
    "1, 0.1, 0.1,  2, 0.5, 0.5",
    "30, 20, 10,   30, 10, 10",
    "5.9, 1, 2,    5, 1, 2"
  })
  void if_every_member_is_a_reference_agent(
      String ttl, String loop, String retry, String usedTtl, String usedLoop, String usedRetry) {
    assertThat(corrected(timing(ttl, loop, retry), LEAST_OF_REFERENCE_AGENT, warnings))
        .isEqualTo(timing(usedTtl, usedLoop, usedRetry));
  }

  @ParameterizedTest
  @CsvSource({
    "30, 10, 10,   30, 10, 10",
    "20, 1, 3,     20, 1, 3",
    "5, 1, 1,      20, 1, 3",
    "20, 10, 10,   20, 1, 9",
    "20, 10, 9,    20, 2, 9",
    "25, 10, 10,   25, 5, 10"
  })
  void beside_members_of_another_kind(
      String ttl, String loop, String retry, String usedTtl, String usedLoop, String usedRetry) {
    assertThat(corrected(timing(ttl, loop, retry), LEAST_OF_PATRONI, warnings))
        .isEqualTo(timing(usedTtl, usedLoop, usedRetry));
  }

  @Test
  void the_times_used_always_fit_into_the_lease() {
    for (long ttl = 0; ttl < 40; ttl++) {
      for (long loop = 0; loop < 40; loop++) {
        for (long retry = 0; retry < 40; retry++) {
          Timing wanted =
              new Timing(
                  Duration.ofSeconds(ttl), Duration.ofSeconds(loop), Duration.ofSeconds(retry));
          for (Timing least : List.of(LEAST_OF_REFERENCE_AGENT, LEAST_OF_PATRONI)) {
            Timing used = corrected(wanted, least, new ArrayList<>());
            assertThat(used.loopWait().plus(used.retryTimeout().multipliedBy(2)))
                .isLessThanOrEqualTo(used.timeToLive());
            assertThat(used.loopWait()).isGreaterThanOrEqualTo(least.loopWait());
            assertThat(used.retryTimeout()).isGreaterThanOrEqualTo(least.retryTimeout());
          }
        }
      }
    }
  }

  @Test
  void every_change_is_reported() {
    assertThat(corrected(timing("1", "10", "10"), LEAST_OF_REFERENCE_AGENT, warnings))
        .isEqualTo(timing("2", "1", "0.5"));
    assertThat(warnings)
        .containsExactly(
            "`ttl` is 1, which is below the minimum; using 2",
            "loop_wait (10) + 2 * retry_timeout (10) must not exceed ttl (2);"
                + " using loop_wait 1 and retry_timeout 0.5");
  }

  @Test
  void fitting_times_cause_no_warning() {
    assertThat(corrected(timing("30", "10", "10"), LEAST_OF_PATRONI, warnings))
        .isEqualTo(timing("30", "10", "10"));
    assertThat(warnings).isEmpty();
  }
}
