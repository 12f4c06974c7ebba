package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class FailureTextTest {
  @Test
  void a_file_error_names_the_file_and_the_reason() {
    var denied = new AccessDeniedException("runs/x");
    assertThat(FailureText.of(denied)).isEqualTo("permission denied: runs/x");
    var wrapped =
        new IllegalStateException("it failed", new UncheckedIOException("cannot write x", denied));
    assertThat(FailureText.of(wrapped)).isEqualTo("cannot write x: permission denied: runs/x");
  }

  @Test
  void unexpected_errors_have_their_code_location() {
    assertThat(FailureText.of(new StackOverflowError()))
        .startsWith("Java stack overflow (at dev.ordeal.trials.FailureTextTest");
    assertThat(FailureText.of(new NullPointerException()))
        .startsWith("java.lang.NullPointerException (at dev.ordeal.trials.FailureTextTest");
    assertThat(FailureText.of(new IllegalStateException("said"))).isEqualTo("said");
  }
}
