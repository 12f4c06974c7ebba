package dev.ordeal.agent.guardian;

import dev.ordeal.agent.cycle.GuardianControl;
import dev.ordeal.agent.processes.ServerIdentity;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the guardian process, updates its deadline and restarts it if it ends or hangs. */
public final class GuardianProcess implements GuardianControl, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GuardianProcess.class);
  private static final Duration MAX_CHECK_AGE = Duration.ofMillis(700);

  private final World world;
  private final Path file;
  private final Path dataDirectory;
  private final List<String> java;
  private final LeaseFile lease;
  private final boolean wasGuarding;
  private @Nullable Process process;
  private Moment started;
  private boolean failing;

  /**
   * @param file the file shared with the guardian; local and outside the data directory
   * @param java command line of a small JVM with the agent's classes, up to the main class
   */
  public GuardianProcess(World world, Path file, Path dataDirectory, List<String> java) {
    this.world = world;
    this.file = file;
    this.dataDirectory = dataDirectory;
    this.java = List.copyOf(java);
    this.lease = LeaseFile.open(file);
    this.wasGuarding =
        lease.hasDeadline() && lease.server().flatMap(ServerIdentity::postmaster).isPresent();
    this.started = world.monotonic();
  }

  /** Tells the guardian which server runs, so that it need not rely on the directory's path. */
  public void watch(Optional<ServerIdentity> server) {
    lease.recordServer(server);
  }

  @Override
  public void allowUntil(Moment deadline) {
    ensureRunning();
    lease.guardUntil(deadline.nanos(), SuspendedTime.now());
  }

  /**
   * Keeps the guardian running without a deadline, so that a promotion need not wait for its start.
   * Without a server it has nothing to guard, and its start would slow down a rewind.
   */
  @Override
  public void release() {
    lease.release();
    synchronized (this) {
      if ((process == null || !process.isAlive()) && lease.server().isPresent()) {
        start();
      }
    }
  }

  @Override
  public void forbidPromotion() {
    lease.forbidPromotion();
  }

  @Override
  public boolean wasGuarding() {
    return wasGuarding;
  }

  boolean isWatching() {
    return world.monotonic().nanos() - lease.lastCheck() < MAX_CHECK_AGE.toNanos();
  }

  /** Replaces a guardian that has ended or no longer checks the deadline. */
  private synchronized void ensureRunning() {
    Process kept = process;
    if (kept != null && kept.isAlive()) {
      boolean young = world.monotonic().since(started).compareTo(MAX_CHECK_AGE.multipliedBy(3)) < 0;
      if (isWatching() || young) {
        return;
      }
      kept.destroyForcibly();
    }
    start();
  }

  private void start() {
    List<String> command = new ArrayList<>(java);
    command.add(Guardian.class.getName());
    command.add(file.toString());
    command.add(dataDirectory.toString());
    command.add(Long.toString(ProcessHandle.current().pid()));
    try {
      process =
          new ProcessBuilder(command)
              .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
              .redirectOutput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      started = world.monotonic();
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.error(
            "could not start the guardian process, so postgres will not be stopped if this agent"
                + " hangs: {}; check the limits on processes and memory",
            e.getMessage());
      }
      failing = true;
      process = null;
    }
  }

  /** Stops the guardian; call only when no server accepts writes. */
  @Override
  public void close() {
    lease.release();
    Process kept;
    synchronized (this) {
      kept = process;
      process = null;
    }
    if (kept != null) {
      kept.destroy();
    }
    lease.close();
  }
}
