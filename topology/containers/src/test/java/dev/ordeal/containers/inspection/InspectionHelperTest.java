package dev.ordeal.containers.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.ordeal.live.machine.ExecAnswer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class InspectionHelperTest {
  private static final Duration LIMIT = Duration.ofMillis(20);

  private final CompletableFuture<ExecAnswer> unanswered = new CompletableFuture<>();

  @Test
  void a_command_that_the_engine_never_answers_ends_at_the_limit() {
    assertThatIOException()
        .isThrownBy(() -> InspectionHelper.await(unanswered, () -> true, LIMIT))
        .withMessageStartingWith("no answer within");
    assertThat(unanswered).isCancelled();
  }

  @Test
  void the_end_of_the_container_is_named_as_the_reason() {
    assertThatIOException()
        .isThrownBy(() -> InspectionHelper.await(unanswered, () -> false, LIMIT))
        .withMessage("its container has ended");
  }
}
