package dev.ordeal.junit;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Raises the number of carrier threads in a JUnit process that runs scenarios in containers. With
 * too few threads for virtual ones, a burst of logins delays the sensors.
 */
final class CarrierThreads {
  /** As in the launcher. */
  private static final int LEAST = 8;

  private CarrierThreads() {}

  static void raiseForContainers() {
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    scheduler.setParallelism(Math.max(LEAST, scheduler.getParallelism()));
  }
}
