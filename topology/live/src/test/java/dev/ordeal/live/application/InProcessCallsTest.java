package dev.ordeal.live.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.Application;
import dev.ordeal.environment.Database;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.running.ApplicationCalls;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class InProcessCallsTest {
  private static final Database DATABASE =
      new Database(List.of("198.18.0.2:5000"), List.of(), false, "shop", "clerk", "secret");
  private static final Duration AMPLE = Duration.ofSeconds(30);

  @Test
  void whatever_the_code_throws_is_the_error_of_its_call() {
    Application application =
        number -> {
          if (number == 2) {
            throw new StackOverflowError("too deep");
          }
        };
    try (ApplicationCalls calls = InProcessCalls.start(_ -> application, DATABASE)) {
      assertThat(calls.call(1, AMPLE)).isEmpty();
      assertThat(calls.call(2, AMPLE)).contains("java.lang.StackOverflowError: too deep");
      assertThat(calls.readBack(AMPLE)).isEmpty();
    }
  }

  @Test
  void code_that_blocks_for_ever_takes_a_bounded_number_of_threads_and_does_not_delay_the_end() {
    var never = new Semaphore(0);
    try (ApplicationCalls calls =
        InProcessCalls.start(_ -> _ -> never.acquireUninterruptibly(), DATABASE)) {
      for (int i = 0; i < InProcessCalls.MOST_THREADS; i++) {
        assertThat(calls.call(i, Duration.ZERO)).contains("hung");
      }
      assertThat(calls.call(0, AMPLE)).contains("all 200 threads are busy");
    } finally {
      never.release(InProcessCalls.MOST_THREADS);
    }
  }

  @Test
  void a_start_that_fails_is_bad_input() {
    assertThatThrownBy(() ->
            InProcessCalls.start(
                _ -> {
                  throw new SQLException("no driver");
                },
                DATABASE))
        .isInstanceOf(UnsupportedProject.class)
        .hasMessage("could not start the application: java.sql.SQLException: no driver");
  }
}
