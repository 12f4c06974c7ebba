package dev.ordeal.agent.postgres.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.postgres.control.LocalQueries.SenderActivity;
import dev.ordeal.world.Moment;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StandbyActivityTest {
  private static Map<String, String> at(long nanos, String probed) {
    return StandbyActivity.of(
        List.of(
            new SenderActivity("Voter", "0/10"),
            new SenderActivity("Voter probe", probed),
            new SenderActivity("other", "0/10")),
        new Moment(nanos));
  }

  @Test
  void a_standby_that_probes_is_active_only_while_something_changes() {
    assertThat(at(1, "a").get("voter"))
        .isEqualTo(at(2, "a").get("voter"))
        .isNotEqualTo(at(2, "b").get("voter"));
  }

  @Test
  void a_standby_that_only_streams_is_always_active() {
    assertThat(at(1, "a").get("other")).isNotEqualTo(at(2, "a").get("other"));
  }
}
