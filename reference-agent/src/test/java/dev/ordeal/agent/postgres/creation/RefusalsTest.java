package dev.ordeal.agent.postgres.creation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RefusalsTest {
  private final Refusals refusals = new Refusals();

  @Test
  void failures_during_an_outage_are_no_refusal() {
    refusals.taken("earlier");
    refusals.failed("partial");
    refusals.failed("later");
    refusals.failed("partial");

    assertThat(refusals.isRefused("partial")).isFalse();
  }

  @Test
  void a_file_is_refused_once_it_has_failed_on_both_sides_of_a_success() {
    refusals.failed("partial");
    refusals.taken("later");
    assertThat(refusals.isRefused("partial")).isFalse();

    refusals.failed("partial");

    assertThat(refusals.isRefused("partial")).isTrue();
  }
}
