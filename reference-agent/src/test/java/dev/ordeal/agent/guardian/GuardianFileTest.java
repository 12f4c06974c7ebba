package dev.ordeal.agent.guardian;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardianFileTest {
  @TempDir Path folder;

  private Path of(String dataDirectory) {
    return GuardianFile.in(folder, "orders", "node1", Path.of(dataDirectory));
  }

  @Test
  void each_data_directory_has_its_own_file() {
    assertThat(of("/data/one")).isEqualTo(of("/data/./one")).isNotEqualTo(of("/data/two"));
  }

  @Test
  void the_file_of_an_earlier_version_is_used_while_its_guardian_runs() throws IOException {
    Path former = Files.createFile(folder.resolve("ordeal-agent-orders-node1.lease"));
    assertThat(of("/data/one")).isNotEqualTo(former);
    Process guardian =
        new ProcessBuilder(
                "sh",
                "-c",
                "echo; read line",
                Guardian.class.getName(),
                former.toString(),
                "/data/one",
                "1")
            .start();
    try {
      assertThat(guardian.getInputStream().read()).as("it runs").isEqualTo('\n');
      assertThat(of("/data/one")).isEqualTo(former);
      assertThat(of("/data/on")).isNotEqualTo(former);
    } finally {
      guardian.destroyForcibly();
    }
  }
}
