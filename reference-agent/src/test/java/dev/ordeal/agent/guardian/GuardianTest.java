package dev.ordeal.agent.guardian;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.processes.ProcessStatus;
import dev.ordeal.agent.processes.ServerIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class GuardianTest {
  private static final String DEAD_AGENT = Integer.toString(Integer.MAX_VALUE);

  @TempDir Path folder;

  private Process serverProcessIn(Path directory) throws IOException {
    Process process =
        new ProcessBuilder(folder.resolve("postgres").toString(), "-c", "echo; read line; exit 0")
            .directory(Files.createDirectories(directory).toFile())
            .start();
    assertThat(process.getInputStream().read()).isEqualTo('\n');
    return process;
  }

  @Test
  void it_kills_an_orphan_in_a_moved_directory_and_spares_another_instance() throws Exception {
    Files.copy(Path.of("/bin/sh"), folder.resolve("postgres"), StandardCopyOption.COPY_ATTRIBUTES);
    Path data = folder.resolve("data");
    Path file = folder.resolve("lease");
    Process postmaster = serverProcessIn(data);
    Process orphan = serverProcessIn(data);
    Process other = serverProcessIn(folder.resolve("other"));
    try (LeaseFile lease = LeaseFile.open(file)) {
      lease.recordServer(ProcessStatus.of(postmaster.pid()).map(ServerIdentity::of));
      lease.guardUntil(System.nanoTime(), SuspendedTime.now());
      Files.move(data, folder.resolve("moved"));
      postmaster.destroyForcibly().waitFor();
      Guardian.main(new String[] {file.toString(), data.toString(), DEAD_AGENT});
    } finally {
      for (Process each : List.of(postmaster, orphan, other)) {
        each.getOutputStream().close();
      }
    }
    assertThat(orphan.waitFor()).isEqualTo(137);
    assertThat(other.waitFor()).isZero();
  }
}
