package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.processes.ServerProcesses;
import dev.ordeal.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls the postmaster, started by this agent or adopted from a previous one. A zombie counts as
 * ended.
 */
public final class Postmaster implements ServerProcess {
  private static final Logger LOG = LoggerFactory.getLogger(Postmaster.class);
  private static final Duration ADOPTED_POLL_INTERVAL = Duration.ofMillis(50);

  private final ServerSettings settings;
  private final Path pidFile;
  private final ServerProcesses processes;
  private final World world;
  private volatile @Nullable ProcessHandle handle;
  private volatile Runnable onEnd = () -> {};

  public Postmaster(ServerSettings settings, World world) {
    this.settings = settings;
    this.pidFile = settings.dataDirectory().resolve("postmaster.pid");
    this.processes = new ServerProcesses(settings.dataDirectory());
    this.world = world;
  }

  @Override
  public void whenItEnds(Runnable action) {
    onEnd = action;
  }

  /**
   * PostgreSQL refuses to start while any process has the recorded number, which another process
   * may have after a reboot.
   */
  @Override
  public void cleanUpAfterCrash(List<Path> sockets) {
    if (deleteIfStale(pidFile)) {
      processes.killAll();
    }
    sockets.forEach(Postmaster::deleteIfStale);
  }

  private static boolean deleteIfStale(Path file) {
    boolean alive =
        lines(file)
            .map(List::getFirst)
            .flatMap(Postmaster::parsePid)
            .filter(ServerProcesses::isServer)
            .isPresent();
    if (!alive) {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        throw FileFailure.of("remove " + file, e);
      }
    }
    return !alive;
  }

  @Override
  public void start(List<String> arguments) {
    List<String> command = settings.command("postgres", "-D", settings.dataDirectory().toString());
    command.addAll(arguments);
    run(command);
  }

  /** Starts the server as a child process with the agent's output streams. */
  public synchronized void run(List<String> command) {
    try {
      Process process =
          PostgresTool.builder(command)
              .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
              .redirectOutput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      handle = process.toHandle();
      process.onExit().thenRun(() -> ended(process.toHandle()));
    } catch (IOException e) {
      throw new PortFailure.Refused("could not start PostgreSQL: " + e.getMessage(), e);
    }
  }

  @Override
  public void adopt() {
    if (isAlive()) {
      return;
    }
    lines()
        .map(List::getFirst)
        .flatMap(Postmaster::parsePid)
        .filter(ServerProcesses::isServer)
        .flatMap(ProcessHandle::of)
        .ifPresent(found -> {
          handle = found;
          world.group("postmaster").spawn("wait for the postmaster to exit", () -> await(found));
        });
  }

  /**
   * Polls for the end of an adopted process: the JDK checks non-child processes at growing
   * intervals.
   */
  private void await(ProcessHandle adopted) {
    while (ServerProcesses.isServer(adopted.pid())) {
      world.sleep(ADOPTED_POLL_INTERVAL);
    }
    ended(adopted);
  }

  private void ended(ProcessHandle postmaster) {
    killRemaining(postmaster);
    onEnd.run();
  }

  /**
   * Kills the remaining server processes after the postmaster has ended, since they could write
   * beside the next leader; not if another server was started meanwhile.
   */
  private synchronized void killRemaining(ProcessHandle ended) {
    if (ended.equals(handle)) {
      processes.killAll();
    }
  }

  @Override
  public Optional<Long> pid() {
    ProcessHandle kept = handle;
    return kept == null || !isAlive() ? Optional.empty() : Optional.of(kept.pid());
  }

  @Override
  public boolean isAlive() {
    ProcessHandle kept = handle;
    return kept != null && kept.isAlive() && ServerProcesses.isServer(kept.pid());
  }

  /** The status in {@code postmaster.pid}: starting, ready, standby or stopping. */
  Optional<String> status() {
    return lines()
        .filter(lines -> lines.size() >= 8)
        .filter(lines -> parsePid(lines.getFirst()).equals(pid()))
        .map(lines -> lines.get(7).strip());
  }

  /** The folder of the first socket as configured; empty if there is none. */
  public Optional<String> socketDirectory() {
    return lines().filter(lines -> lines.size() >= 5).map(lines -> lines.get(4).strip());
  }

  @Override
  public boolean takesConnections() {
    return status()
        .filter(status -> status.equals("ready") || status.equals("standby"))
        .isPresent();
  }

  @Override
  public boolean signal(Signal signal) {
    return pid().filter(pid -> send(signal, pid)).isPresent();
  }

  private boolean send(Signal signal, long pid) {
    List<String> command = settings.command("pg_ctl", "kill", signal.name(), Long.toString(pid));
    try {
      return PostgresTool.run(command, Map.of(), Duration.ofSeconds(5)).ok();
    } catch (PortFailure e) {
      LOG.warn("could not send SIG{} to the postmaster: {}", signal, e.getMessage());
      return false;
    }
  }

  @Override
  public void killAll() {
    processes.killAll();
  }

  @Override
  public Optional<Child> child(long pid) {
    return ProcessHandle.of(pid).map(found -> () -> found.isAlive() && found.destroy());
  }

  @Override
  public Optional<Long> activity(boolean stopping) {
    return ServerActivity.LOCAL.of(pid().flatMap(ProcessHandle::of), stopping);
  }

  private Optional<List<String>> lines() {
    return lines(pidFile);
  }

  private static Optional<List<String>> lines(Path file) {
    try {
      return Optional.of(Files.readAllLines(file)).filter(lines -> !lines.isEmpty());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Optional<Long> parsePid(String text) {
    return text.strip().matches("[0-9]{1,10}")
        ? Optional.of(Long.valueOf(text.strip()))
        : Optional.empty();
  }
}
