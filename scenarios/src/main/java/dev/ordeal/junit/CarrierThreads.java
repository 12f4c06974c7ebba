package dev.ordeal.junit;

import java.lang.management.ManagementFactory;
import jdk.management.VirtualThreadSchedulerMXBean;

/** With too few threads for virtual ones, a burst of logins delays the sensors. */
final class CarrierThreads {
  /** As in the launcher. */
  private static final int LEAST = 8;

  private CarrierThreads() {}

  static void raiseForContainers() {
    var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    scheduler.setParallelism(Math.max(LEAST, scheduler.getParallelism()));
  }
}
