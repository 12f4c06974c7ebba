package dev.ordeal.live.probes;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * The platform threads on which frequent probes wait for their answers. Waking a virtual thread
 * costs more than twice as much CPU time. An interruption does not end their socket calls.
 */
final class ProbeThreads {
  private static final Executor POOL =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("probe-", 1).factory());

  private ProbeThreads() {}

  static void start(Runnable probe) {
    POOL.execute(probe);
  }
}
