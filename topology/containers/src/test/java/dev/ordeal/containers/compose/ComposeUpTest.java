package dev.ordeal.containers.compose;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ComposeUpTest {
  @Test
  void the_reason_of_a_failure_is_one_line_and_no_warning() {
    assertThat(
            ComposeUp.reason(
                """
                 Container ordeal-1-db  Error
                dependency failed to start: container ordeal-1-db is unhealthy
                time="12:00" level=warning msg="the attribute `version` is obsolete"

                """))
        .isEqualTo("dependency failed to start: container ordeal-1-db is unhealthy");
    assertThat(ComposeUp.reason("")).isEqualTo("Docker Compose failed without an error message");
  }
}
