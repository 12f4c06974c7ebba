package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verifies the Spin model of fast failover. Needs {@code spin} and {@code gcc}. */
@Tag("packaged")
@Tag("full")
final class FastFailoverModelIT {
  private static final int MINUTES = 20;

  @Test
  void the_protocol_loses_no_commit_and_each_planted_mistake_does(@TempDir Path folder)
      throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    Process check =
        new ProcessBuilder(System.getProperty("ordeal.home") + "/reference-agent/model/check")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(check.waitFor(MINUTES, TimeUnit.MINUTES))
          .as("model/check ends within %d minutes", MINUTES)
          .isTrue();
      assertThat(check.exitValue()).as(Files.readString(output)).isZero();
      assertThat(Files.readString(output)).contains("holds", "broken");
    } finally {
      check.descendants().forEach(ProcessHandle::destroy);
      check.destroy();
    }
  }
}
