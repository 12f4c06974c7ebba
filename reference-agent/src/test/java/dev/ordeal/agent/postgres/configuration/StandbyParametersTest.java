package dev.ordeal.agent.postgres.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class StandbyParametersTest {
  private static final String RUNNING =
      "{\"max_connections\": \"100\", \"max_wal_senders\": \"10\", \"max_wal_size\": \"1024\"}";

  @Test
  void a_parameter_below_the_primarys_value_is_too_small() {
    assertThat(
            StandbyParameters.tooSmall(
                RUNNING, Map.of("max_connections setting", "150", "max_wal_senders setting", "10")))
        .containsExactly("max_connections");
  }

  @Test
  void sufficient_parameters_do_not_explain_a_paused_replay() {
    assertThat(
            StandbyParameters.tooSmall(
                RUNNING, Map.of("max_connections setting", "90", "max_wal_senders setting", "10")))
        .isEmpty();
  }
}
