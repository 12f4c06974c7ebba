package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("container")
@Tag("full")
class DataChecksumsIT {
  /** Patroni does not even try pg_rewind, so the server cannot follow the new timeline. */
  @Test
  void a_diverged_primary_stays_out_without_checksums_and_hints(@TempDir Path folder)
      throws IOException {
    assertThat(RewindScenario.run(folder, "data-checksums: off, agent: { kind: patroni }"))
        .contains("forked off current database system timeline")
        .doesNotContain("running pg_rewind");
  }

  @Test
  void loaded_data_has_no_checksums_either(@TempDir Path folder) throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("scenario.yaml"),
            """
            scenario: data without checksums
            environment: { based-on: three-nodes, agent: { kind: patroni }, data-checksums: off, data: { size: 10MB } }
            workload: { writes: 20/s }
            steps:
              - sql: { on: leader, run: show data_checksums, result: "off" }
            promises:
              leader-changes: { exactly: 0 }
            """);

    Called run =
        Called.with("run", scenario.toString(), "--runs", folder.resolve("runs").toString());

    assertThat(run.exitCode()).as("%s", run).isZero();
  }
}
