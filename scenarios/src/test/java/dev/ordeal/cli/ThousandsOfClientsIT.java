package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the library's scenarios with thousands of clients, and prints the peaks of memory. */
@Tag("container")
@Tag("full")
@Tag("alone")
class ThousandsOfClientsIT {
  private static final Path LIBRARY =
      Path.of(System.getProperty("ordeal.home"), "scenarios/library/production");

  /** As the launcher sets them for idle clients. */
  private static final List<String> LAUNCHER_OPTIONS = List.of("-Xmn32m");

  private static final String MEASURING_STEP =
      """
        - exec: { on: proxy, run: "grep -l haproxy /proc/[0-9]*/comm | sed s/comm/status/ | xargs grep -h VmHWM" }
      """;

  @ParameterizedTest
  @ValueSource(strings = {"two-thousand-sessions.yaml", "five-thousand-pooled-clients.yaml"})
  void all_are_served_again_within_the_limits_of_memory(
      String name, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws IOException, InterruptedException {
    Files.writeString(
        folder.resolve(name),
        Files.readString(LIBRARY.resolve(name)).replace("promises:", MEASURING_STEP + "promises:"));
    var ordeal = new AtomicLong();

    try (var run =
        CommandLineProcess.start(
            folder, Map.of(), LAUNCHER_OPTIONS, "run", name, "--runs", "runs")) {
      Awaitility.await("the end of the run")
          .atMost(Duration.ofMinutes(10))
          .until(() -> {
            run.peakKilobytes().ifPresent(ordeal::set);
            return !run.isAlive();
          });
      System.out.println(run.printed());
      assertThat(run.await(Duration.ZERO)).isZero();
    }

    long haproxy = haproxyKilobytes(folder.resolve("runs"));
    System.out.printf(
        "%s: HAProxy %d MiB, Ordeal %d MiB%n", name, haproxy / 1024, ordeal.get() / 1024);
    assertThat(haproxy / 1024).as("HAProxy, MiB").isBetween(1L, 100L);
    assertThat(ordeal.get() / 1024).as("Ordeal, MiB").isBetween(1L, 2048L);
  }

  /** The sum over its processes. */
  private static long haproxyKilobytes(Path runs) throws IOException {
    try (Stream<Path> folders = Files.list(runs)) {
      Path run =
          folders.filter(each -> Files.exists(each.resolve("run.json"))).findFirst().orElseThrow();
      return new RunFolder(run)
          .read()
          .of(Event.CommandEnded.class)
          .flatMap(command -> command.output().lines())
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .sum();
    }
  }
}
