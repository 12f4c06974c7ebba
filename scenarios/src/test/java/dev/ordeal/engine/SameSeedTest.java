package dev.ordeal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.EventCodec;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One seed gives the same evidence byte for byte: twice in one process, and in a new process after
 * other runs, whose heap holds only one run at a time.
 */
final class SameSeedTest {
  private static final String SCENARIO = "least-times/primary-loses-power-at-the-least-times";
  private static final long SEED = 20261125;

  /** A run that leaked its memory would take more than a quarter of the heap. */
  private static final int RUNS_BEFORE = 12;

  @TempDir Path folder;

  private static List<String> eventLines(String scenario, long seed) {
    List<String> lines = new ArrayList<>();
    SimulatedRun.run(SimulatedRun.shipped(scenario), seed)
        .events()
        .forEach(event -> lines.add(EventCodec.line(event)));
    return lines;
  }

  /** Writes the events of a run into a file; called in a new process. */
  public static void main(String[] arguments) throws IOException {
    for (int i = 1; i <= RUNS_BEFORE; i++) {
      eventLines(arguments[1], Long.parseLong(arguments[2]) + i);
    }
    try (var out = new PrintStream(arguments[0], StandardCharsets.UTF_8)) {
      eventLines(arguments[1], Long.parseLong(arguments[2])).forEach(out::println);
    }
    // Unfinished tasks of a simulated world must not keep the process alive.
    System.exit(0);
  }

  @Test
  void events_are_the_same_twice_and_in_a_new_process() throws Exception {
    List<String> first = eventLines(SCENARIO, SEED);
    assertThat(first).hasSizeGreaterThan(3000);
    assertSame(first, eventLines(SCENARIO, SEED));
    assertSame(first, eventLinesOfNewProcess());
  }

  @Test
  void another_seed_gives_other_events() {
    assertThat(eventLines(SCENARIO, SEED + 1)).isNotEqualTo(eventLines(SCENARIO, SEED));
  }

  /** Reports only the first difference instead of thousands of lines. */
  private static void assertSame(List<String> one, List<String> other) {
    for (int i = 0; i < Math.min(one.size(), other.size()); i++) {
      assertThat(other.get(i)).as("event %d of seed %d", i, SEED).isEqualTo(one.get(i));
    }
    assertThat(other).hasSameSizeAs(one);
  }

  private List<String> eventLinesOfNewProcess() throws Exception {
    Path file = folder.resolve("events.jsonl");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-Djdk.trackAllThreads=false",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dordeal.home=" + System.getProperty("ordeal.home"),
                "-cp",
                System.getProperty("java.class.path"),
                SameSeedTest.class.getName(),
                file.toString(),
                SCENARIO,
                Long.toString(SEED))
            .inheritIO()
            .start();
    assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
    return Files.readAllLines(file);
  }
}
