package dev.ordeal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.RestartPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberContainerTest {
  @ParameterizedTest
  @CsvSource({
    "no, 0, false",
    "always, 9, true",
    "unless-stopped, 0, true",
    "on-failure, 9, true",
    "on-failure:3, 2, true",
    "on-failure:3, 3, false"
  })
  void a_crash_is_followed_by_a_restart_as_the_policy_says(
      String policy, int restarts, boolean expected) {
    assertThat(MemberContainer.restartsAfterCrash(RestartPolicy.parse(policy), restarts))
        .isEqualTo(expected);
  }
}
