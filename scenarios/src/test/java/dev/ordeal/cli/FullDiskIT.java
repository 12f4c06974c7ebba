package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fills a small file system at random points of a command. It is mounted in a namespace that only
 * one process has, which needs root or user namespaces.
 */
@Tag("packaged")
@Tag("full")
class FullDiskIT {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"certify", "assess", "explore", "run", "trials"})
  void the_command_names_the_cause_and_finishes_once_there_is_room(String command)
      throws Exception {
    String disk = Files.createDirectory(folder.resolve("disk")).toString();
    Path log = folder.resolve("log");
    Process process =
        new ProcessBuilder(
                "unshare",
                "--map-root-user",
                "--mount",
                "sh",
                "-c",
                "mount -t tmpfs -o size=$1 tmpfs \"$2\" && shift 2 && exec \"$@\"",
                "sh",
                Long.toString(FullDiskRounds.DISK_BYTES),
                disk,
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djdk.trackAllThreads=false",
                "-Djdk.virtualThreadScheduler.parallelism=1",
                "-Dordeal.home=" + System.getProperty("ordeal.home"),
                "-cp",
                System.getProperty("java.class.path"),
                FullDiskRounds.class.getName(),
                command,
                folder.toString(),
                disk)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(process.waitFor(Duration.ofMinutes(20))).isTrue();
      assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
