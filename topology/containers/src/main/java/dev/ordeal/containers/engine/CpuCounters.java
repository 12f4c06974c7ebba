package dev.ordeal.containers.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reads the kernel's counters of CPU time. The engine's statistics would take a second for each
 * reading, and much CPU time themselves.
 *
 * @param root the folder that contains {@code proc} and {@code sys}
 */
record CpuCounters(Path root) {
  private static final String USAGE = "usage_usec ";
  private static final int MILLIS_PER_TICK = 10;

  /** The control group of a container; empty if its process is not visible from here. */
  Optional<Path> group(String container, long pid) {
    return lines(root.resolve("proc/" + pid + "/cgroup")).stream()
        .map(line -> line.split(":", 3))
        .filter(fields -> fields[1].isEmpty() || fields[1].contains("cpuacct"))
        .filter(fields -> fields[2].contains(container))
        .map(fields -> root.resolve("sys/fs/cgroup/" + fields[1] + fields[2]))
        .filter(group -> ofGroup(group).isPresent())
        .findFirst();
  }

  /** Version 1 or 2 of control groups; empty while the container is stopped. */
  Optional<Duration> ofGroup(Path group) {
    return lines(group.resolve("cpuacct.usage")).stream()
        .findFirst()
        .map(Long::parseLong)
        .or(() ->
            lines(group.resolve("cpu.stat")).stream()
                .filter(line -> line.startsWith(USAGE))
                .findFirst()
                .map(line -> 1000 * Long.parseLong(line.substring(USAGE.length()))))
        .map(Duration::ofNanos);
  }

  /** All but idle time, waits for I/O and stolen time. */
  Optional<Duration> ofMachine() {
    return sumOfColumns(1, 2, 3, 6, 7);
  }

  /** The part of {@link #ofMachine} that processes with a lowered priority did not use. */
  Optional<Duration> atNormalPriority() {
    return sumOfColumns(1, 3, 6, 7);
  }

  /**
   * The time that was available to further work: idle, waiting for I/O, or at a lowered priority.
   */
  Optional<Duration> spare() {
    return sumOfColumns(2, 4, 5);
  }

  /** The time for which a virtual machine had work, but its hypervisor did not run it. */
  Optional<Duration> stolen() {
    return sumOfColumns(8);
  }

  private Optional<Duration> sumOfColumns(int... columns) {
    return lines(root.resolve("proc/stat")).stream()
        .findFirst()
        .map(line -> line.split(" +", -1))
        .map(fields -> IntStream.of(columns).mapToLong(i -> Long.parseLong(fields[i])).sum())
        .map(ticks -> Duration.ofMillis(ticks * MILLIS_PER_TICK));
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException missing) {
      return List.of();
    }
  }
}
