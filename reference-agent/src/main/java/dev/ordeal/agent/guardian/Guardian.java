package dev.ordeal.agent.guardian;

import dev.ordeal.agent.processes.ServerIdentity;
import dev.ordeal.agent.processes.ServerProcesses;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A separate process that kills all server processes when the agent's deadline passes. For that it
 * uses only the shared file and {@code /proc}: no DCS, no network, no SQL. See also {@link
 * StandbyWatch}.
 *
 * <p>It exits when its agent has ended and no server is left to guard.
 *
 * <p>It ensures that a hung, frozen or killed agent leaves no primary that accepts writes after its
 * lease. Limits: if agent and guardian are both killed, or the agent hangs before it has replaced a
 * killed guardian, the server continues. If the whole machine was frozen or suspended until after
 * the lease, a commit may be acknowledged before the guardian has killed the server. A paused
 * virtual machine is detected only by the agent, from the wall clock.
 *
 * <p>It sleeps until the deadline and regularly checks whether that has moved.
 */
public final class Guardian {
  static final long CHECK_MILLIS = 20;

  /** Limits the sleep because a shorter time to live can move the deadline forward. */
  private static final long LONGEST_SLEEP_MILLIS = 100;

  private static final int QUEUED_MESSAGES = 16;

  /** Prints in its own thread, since the output may be blocked. */
  private final ExecutorService printer =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(QUEUED_MESSAGES),
          Thread.ofPlatform().daemon().factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  private Guardian() {}

  /**
   * @param arguments the shared file, the data directory, the agent's process ID
   */
  public static void main(String[] arguments) throws InterruptedException {
    if (arguments.length != 3) {
      System.err.println("usage: guardian LEASE_FILE DATA_DIRECTORY AGENT_PID");
      System.exit(2);
    }
    Path data = Path.of(arguments[1]);
    long agent = Long.parseLong(arguments[2]);
    try (LeaseFile lease = LeaseFile.open(Path.of(arguments[0]))) {
      while (!lease.claim()) {
        if (!isAlive(agent)) {
          return;
        }
        TimeUnit.MILLISECONDS.sleep(CHECK_MILLIS);
      }
      new Guardian().run(lease, new ServerProcesses(data, "postgres"), agent);
    }
  }

  private void run(LeaseFile lease, ServerProcesses server, long agent)
      throws InterruptedException {
    Thread standby = Thread.ofPlatform().daemon().start(new StandbyWatch(lease, server, this::log));
    try {
      watch(lease, server, agent);
    } finally {
      standby.interrupt();
      printer.shutdown();
      printer.awaitTermination(1, TimeUnit.SECONDS);
    }
  }

  private void log(String message) {
    printer.execute(() -> System.out.println("guardian: " + message));
  }

  private void watch(LeaseFile lease, ServerProcesses server, long agent)
      throws InterruptedException {
    // Load the classes now instead of after the deadline.
    server.isRunning(lease.server());
    ServerProcesses.prepareKill();
    Optional<ServerIdentity> killed = Optional.empty();
    while (true) {
      long now = System.nanoTime();
      lease.recordCheck(now);
      Optional<Long> guarded = lease.remaining(now, SuspendedTime.now());
      long left = guarded.map(TimeUnit.NANOSECONDS::toMillis).orElse(Long.MAX_VALUE);
      if (left <= 0) {
        Optional<ServerIdentity> known = lease.server();
        if (kill(server, known.equals(killed) ? Optional.empty() : known)) {
          killed = known;
          if (!isAlive(agent)) {
            return;
          }
        }
      } else if (!isAlive(agent) && (guarded.isEmpty() || isDown(lease, server))) {
        return;
      }
      TimeUnit.MILLISECONDS.sleep(left <= 0 ? CHECK_MILLIS : Math.min(left, LONGEST_SLEEP_MILLIS));
    }
  }

  /** Returns whether every process is known to be killed. */
  private boolean kill(ServerProcesses server, Optional<ServerIdentity> known) {
    try {
      if (server.killAll(known)) {
        log(
            "killed postgres because the lease was about to expire and the agent had not stopped"
                + " it");
      }
      return true;
    } catch (UncheckedIOException e) {
      log("could not kill postgres, trying again: " + e.getMessage());
      return false;
    }
  }

  private static boolean isDown(LeaseFile lease, ServerProcesses server) {
    try {
      return !server.isRunning(lease.server());
    } catch (UncheckedIOException unknown) {
      return false;
    }
  }

  private static boolean isAlive(long process) {
    return ProcessHandle.of(process).map(ProcessHandle::isAlive).orElse(false);
  }
}
