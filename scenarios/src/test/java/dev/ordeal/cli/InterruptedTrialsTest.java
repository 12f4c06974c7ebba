package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InterruptedTrialsTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @ParameterizedTest
  @CsvSource({
    "canaries/slower-than-promised, broken as expected, 1",
    "server-crashes, 'held, writes out', 130"
  })
  void ctrl_c_keeps_the_exit_code_of_a_broken_promise(
      String scenario, String verdict, int code, @TempDir Path folder) throws Exception {
    try (var trials =
        CommandLineProcess.start(
            folder,
            "trials",
            scenario,
            "--world=simulated",
            "--seed=1",
            "--count=9000",
            "--runs=" + folder.resolve("runs"))) {
      trials.awaitPrinted(verdict, LIMIT);
      trials.interrupt();

      assertThat(trials.await(LIMIT)).as(trials.printed()).isEqualTo(code);
    }
  }
}
