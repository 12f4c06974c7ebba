package dev.ordeal.live.probes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Probes.FastFailoverView;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AgentProbeTest {
  @Test
  void fast_failover_is_available_only_if_the_agent_says_so() {
    assertThat(reported("{'available': true, 'timeout': 0.4}"))
        .contains(new FastFailoverView(Optional.empty(), Optional.of(0.4)));
    assertThat(reported("{'available': false, 'reason': 'paused'}"))
        .contains(new FastFailoverView(Optional.of("paused"), Optional.empty()));
    assertThat(reported("{'available': false}")).isEmpty();
    assertThat(reported("null")).isEmpty();
  }

  private static Optional<FastFailoverView> reported(String value) {
    String body = "{'fast_failover': " + value + "}";
    return AgentProbe.answered(body.replace('\'', '"'), 200, 503).fastFailover();
  }
}
