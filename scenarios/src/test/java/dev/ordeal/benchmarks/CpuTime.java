package dev.ordeal.benchmarks;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/** The CPU time of Ordeal's own process. */
final class CpuTime {
  private CpuTime() {}

  /**
   * The time used so far on all CPUs.
   *
   * @throws UnsupportedOperationException if the Java platform does not provide it
   */
  static Duration used() {
    if (ManagementFactory.getOperatingSystemMXBean()
        instanceof com.sun.management.OperatingSystemMXBean system) {
      return Duration.ofNanos(system.getProcessCpuTime());
    }
    throw new UnsupportedOperationException(
        "this Java runtime does not report CPU time; use an OpenJDK build");
  }
}
