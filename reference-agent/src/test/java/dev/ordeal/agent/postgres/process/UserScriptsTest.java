package dev.ordeal.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.StopMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class UserScriptsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  @TempDir Path folder;

  private static UserScripts prePromote(String command) {
    return new UserScripts(
        () -> new ServerSettings.Commands(Map.of(), Optional.of(command), Optional.empty()));
  }

  private static UserScripts beforeStop(String command) {
    return new UserScripts(
        () -> new ServerSettings.Commands(Map.of(), Optional.empty(), Optional.of(command)));
  }

  @Test
  void a_promotion_continues_after_a_successful_command_and_without_one() {
    assertThatCode(() -> prePromote("sh -c 'test $# = 0'").prePromote()).doesNotThrowAnyException();
    assertThatCode(() -> prePromote(" ").prePromote()).doesNotThrowAnyException();
  }

  @Test
  void a_command_that_fails_or_cannot_run_prevents_a_promotion() {
    assertThatThrownBy(() -> prePromote("sh -c 'exit 3'").prePromote())
        .isInstanceOf(PortFailure.Refused.class)
        .hasMessageContaining("3");
    assertThatThrownBy(() -> prePromote(folder + "/none").prePromote())
        .isInstanceOf(PortFailure.Refused.class);
  }

  @Test
  void a_stop_waits_for_its_command_but_ignores_a_failure() {
    Path mark = folder.resolve("mark");
    beforeStop("sh -c 'touch " + mark + "; exit 1'").beforeStop(StopMode.FAST, MINUTE);
    assertThat(mark).exists();
    beforeStop(folder + "/none").beforeStop(StopMode.FAST, MINUTE);
  }

  @Test
  void the_command_may_use_half_of_the_stops_time_limit() {
    Path mark = folder.resolve("mark");
    beforeStop("sh -c 'sleep 60; touch " + mark + "'")
        .beforeStop(StopMode.FAST, Duration.ofMillis(200));
    assertThat(mark).doesNotExist();
  }

  @Test
  void an_immediate_stop_does_not_wait_for_the_command() {
    Path mark = folder.resolve("mark");
    beforeStop("sh -c 'sleep 2; touch " + mark + "'").beforeStop(StopMode.IMMEDIATE, MINUTE);
    assertThat(mark).doesNotExist();
  }

  @Test
  @Timeout(30)
  void a_command_that_is_killed_prevents_the_promotion() {
    UserScripts scripts = prePromote("sleep 60");
    assertThat(scripts.kill()).isFalse();
    var promotion = CompletableFuture.runAsync(scripts::prePromote);
    await("the command").atMost(Duration.ofSeconds(20)).until(scripts::isRunning);
    assertThat(scripts.kill()).isTrue();
    assertThatThrownBy(promotion::join).hasCauseInstanceOf(PortFailure.Refused.class);
  }
}
