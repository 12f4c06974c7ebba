package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QueryPaceTest {
  @Test
  void a_change_of_the_leader_key_ends_the_pause_between_two_queries() {
    var pace = new QueryPace();

    assertThat(pace.isDue(0, 0)).isTrue();
    assertThat(pace.isDue(20_000_000, 0)).isFalse();
    assertThat(pace.isDue(40_000_000, 1)).isTrue();
    assertThat(pace.isDue(280_000_000, 1)).isFalse();
    assertThat(pace.isDue(300_000_000, 1)).isTrue();
  }
}
