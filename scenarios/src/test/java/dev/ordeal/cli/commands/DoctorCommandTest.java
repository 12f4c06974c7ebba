package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import org.junit.jupiter.api.Test;

class DoctorCommandTest {
  @Test
  void an_unknown_store_is_refused_before_anything_starts() {
    Called called = Called.with("doctor", "--at-rest", "--store", "redis");
    assertThat(called.exitCode()).isEqualTo(2);
    assertThat(called.error()).hasLineCount(1).contains("unknown store `redis`");
  }

  @Test
  void a_store_is_refused_where_it_would_have_no_effect() {
    Called called = Called.with("doctor", "--simulation", "--store", "zookeeper");
    assertThat(called.exitCode()).isEqualTo(2);
    assertThat(called.error()).contains("--store needs one of --at-rest");
  }
}
