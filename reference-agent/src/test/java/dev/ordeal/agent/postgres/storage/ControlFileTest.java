package dev.ordeal.agent.postgres.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.configuration.BootstrapSection;
import dev.ordeal.agent.postgres.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script in place of pg_controldata reports the text of the control file as the state. */
final class ControlFileTest {
  @TempDir Path folder;

  private ControlFile controlFile(String afterReading) throws IOException {
    Files.createDirectories(folder.resolve("data/global"));
    Path tool = Files.createDirectories(folder.resolve("bin")).resolve("pg_controldata");
    Files.writeString(
        tool,
        """
        #!/bin/sh
        echo >>"$1/../runs"
        echo "Database cluster state: $(cat "$1/global/pg_control")"
        echo "Database system identifier: 71"
        echo "Latest checkpoint location: 0/100"
        echo "Latest checkpoint's TimeLineID: 1"
        """
            + afterReading);
    Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwx------"));
    return new ControlFile(
        Servers.in(folder, BootstrapSection.NONE), new DataDirectory(folder.resolve("data")));
  }

  private String stateAfter(String written, ControlFile file) throws IOException {
    Files.writeString(folder.resolve("data/global/pg_control"), written);
    return file.readAnyway().orElseThrow().state();
  }

  @Test
  void the_program_runs_again_only_if_the_file_has_changed() throws IOException {
    ControlFile file = controlFile("");
    assertThat(stateAfter("in production", file)).isEqualTo("in production");
    assertThat(stateAfter("in production", file)).isEqualTo("in production");
    assertThat(Files.readAllLines(folder.resolve("runs"))).hasSize(1);
    assertThat(stateAfter("shut down", file)).isEqualTo("shut down");
  }

  @Test
  void a_result_is_not_kept_if_the_file_changed_while_the_program_ran() throws IOException {
    ControlFile file = controlFile("printf 'shut down' >\"$1/global/pg_control\"\n");
    stateAfter("in production", file);
    stateAfter("in production", file);
    assertThat(Files.readAllLines(folder.resolve("runs"))).hasSize(2);
  }
}
