package dev.ordeal.environment.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FastFailoverSettingTest {
  @Test
  void a_timeout_alone_does_not_turn_it_on() {
    assertThat(FastFailoverSetting.timeout(Map.of("fast_failover_timeout", "1s"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"250ms, 250", "2, 2000", "0, 100", "10ms, 100"})
  void the_timeout_is_the_one_that_the_agent_uses(String written, long millis) {
    assertThat(
            FastFailoverSetting.timeout(
                Map.of("fast_failover", "true", "fast_failover_timeout", written)))
        .contains(Duration.ofMillis(millis));
  }

  @Test
  void removing_the_timeout_is_no_mistake() {
    var problems = new Problems();
    DynamicValues.check(
        FastFailoverSetting.TIMEOUT, "null", new Position("steps.yaml", 1, 1), problems);
    assertThat(problems.inOrder()).isEmpty();
  }
}
