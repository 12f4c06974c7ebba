package dev.ordeal.containers.engine;

import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;

/**
 * Stops the processes of a container at once, and kills them a second later. The end of a container
 * takes a quarter of a second of CPU time. During a fast failover the other members would lack it,
 * which is not the case when a real machine loses its power.
 */
final class DelayedKill {
  /** After a fast failover, and before the shortest lease can expire. */
  private static final Duration DELAY = Duration.ofSeconds(1);

  private static final Duration LIMIT = Duration.ofSeconds(2);

  /** The signal spares only the first process and the sender, which is a child of the shell. */
  private static final String STOP_ALL = "kill -STOP -1; sent=$?; kill -CONT $$; exit $sent";

  private final World world;
  private final Shell shell;
  private final Runnable kill;
  private volatile boolean pending;

  /** Runs a line of Bash as the user of all processes in the container. */
  interface Shell {
    ExecAnswer run(String line, Duration limit) throws IOException;
  }

  DelayedKill(World world, Shell shell, Runnable kill) {
    this.world = world;
    this.shell = shell;
    this.kill = kill;
  }

  /** Opens the shell. */
  void prepare() {
    succeeds("true");
  }

  /** Kills the container at once if its processes cannot be stopped. */
  synchronized void begin() {
    if (!succeeds(STOP_ALL)) {
      kill.run();
      return;
    }
    pending = true;
    world
        .group("delayed kill")
        .spawn(
            "kill",
            () -> {
              world.sleep(DELAY);
              finish();
            });
  }

  private boolean succeeds(String line) {
    try {
      return shell.run(line, LIMIT).ok();
    } catch (IOException e) {
      return false;
    }
  }

  /** Whether the processes are stopped, but still exist. */
  boolean isPending() {
    return pending;
  }

  /** Kills them now. After a failure, the next call tries again. */
  synchronized void finish() {
    if (pending) {
      kill.run();
      pending = false;
    }
  }
}
