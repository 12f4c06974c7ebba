package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.containers.configuration.Home;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code reference-agent/packaging/restore} with the seed {@code -Dordeal.seed}. */
@Tag("container")
@Tag("full")
class RestoreIT {
  @TempDir Path folder;

  @Test
  void pgbackrest_restores_every_commit_after_20_failovers_and_abandoned_promotions()
      throws Exception {
    Path errors = folder.resolve("errors");
    Path script = Home.folder().resolve("reference-agent/packaging/restore");
    Process process =
        new ProcessBuilder(script.toString(), Long.getLong("ordeal.seed", 1).toString())
            .redirectError(errors.toFile())
            .start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(output + Files.readString(errors)).isZero();
    assertThat(output.lines())
        .contains("acknowledged rows not restored: 0", "rows that differ from the primary: 0")
        .anyMatch(line -> line.matches("skipped timelines: [1-9]\\d*"));
  }
}
