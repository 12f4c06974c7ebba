package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.simulation.delays.DelaysFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code calibrate --from}, which reads delays from the logs of earlier runs. */
class CalibrateCommandTest {
  private static final String LOG =
      """
      2026-12-20T18:10:00.100001Z 2026-12-20 18:10:00.100 UTC [9] LOG:  received promote request
      2026-12-20T18:10:00.400001Z 2026-12-20 18:10:00.400 UTC [7] LOG:  database system is ready\
       to accept connections
      """;

  @TempDir Path temporary;

  @Test
  void times_from_logs_replace_only_their_delays_in_the_file() throws Exception {
    Path logs = Files.createDirectories(temporary.resolve("runs/first/logs"));
    Files.writeString(logs.resolve("node1.log"), LOG);
    Path file = temporary.resolve("delays.json");

    var called = from(temporary.resolve("runs"), file);
    assertThat(called.exitCode()).as(called.error()).isZero();
    assertIsShippedButForPromotion(file, 300_000);

    Files.writeString(logs.resolve("node1.log"), LOG.replace(".400", ".200"));
    from(temporary.resolve("runs"), file);
    assertIsShippedButForPromotion(file, 100_000);
  }

  private static void assertIsShippedButForPromotion(Path file, long microseconds)
      throws IOException {
    String text = Files.readString(file);
    Instant measured = Instant.parse(DelaysFile.parse(text).measured() + "T00:00:00Z");
    Map<String, List<Long>> promotion = Map.of("promotion", List.of(microseconds));
    assertThat(text).isEqualTo(DelaysFile.shipped().with(promotion, measured).json());
  }

  @Test
  void a_folder_without_logs_is_bad_input() {
    Path file = temporary.resolve("delays.json");
    Path missing = temporary.resolve("missing");
    assertThat(from(missing, file))
        .isEqualTo(
            new Called(
                2, "", "--from: " + missing + ": there is no such folder; check the path\n"));
    assertThat(from(temporary, file).error())
        .startsWith("--from: " + temporary + ": no PostgreSQL logs found");
    assertThat(file).doesNotExist();
  }

  private static Called from(Path runs, Path file) {
    return Called.with("calibrate", "--from", runs.toString(), "--into", file.toString());
  }
}
