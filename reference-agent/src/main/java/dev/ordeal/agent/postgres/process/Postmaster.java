package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.processes.ProcessStatus;
import dev.ordeal.agent.processes.ServerIdentity;
import dev.ordeal.agent.processes.ServerProcesses;
import dev.ordeal.agent.processes.Signals;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Controls the postmaster, started by this agent or adopted from a previous one. A zombie counts as
 * ended.
 */
public final class Postmaster implements ServerProcess {

  private static final Duration ADOPTED_POLL_INTERVAL = Duration.ofMillis(50);

  private final ServerSettings settings;
  private final Path pidFile;
  private final World world;

  /** Present until the postmaster has ended and its remaining processes have been killed. */
  private volatile Optional<ServerIdentity> server = Optional.empty();

  private volatile Consumer<Optional<ServerIdentity>> onChange = _ -> {};
  private volatile Runnable onEnd = () -> {};

  public Postmaster(ServerSettings settings, World world) {
    this.settings = settings;
    this.pidFile = settings.dataDirectory().resolve("postmaster.pid");
    this.world = world;
  }

  @Override
  public void whenItEnds(Runnable action) {
    onEnd = action;
  }

  /** Tells {@code listener} which server runs, now and after each change. */
  public synchronized void reportTo(Consumer<Optional<ServerIdentity>> listener) {
    onChange = listener;
    listener.accept(server);
  }

  private synchronized void remember(Optional<ServerIdentity> running) {
    server = running;
    onChange.accept(running);
  }

  private ServerProcesses processes() {
    String program = settings.command("postgres").getFirst();
    return new ServerProcesses(
        settings.dataDirectory(), program.substring(program.lastIndexOf('/') + 1));
  }

  /**
   * PostgreSQL refuses to start while any process has the recorded number, which another process
   * may have after a reboot.
   */
  @Override
  public void cleanUpAfterCrash(List<Path> sockets) {
    if (isStale(LockFile.read(pidFile), true)) {
      killAll();
      delete(pidFile);
    }
    for (Path socket : sockets) {
      LockFile lock = LockFile.read(socket);
      if (isStale(lock, lock.isOf(settings.dataDirectory()))) {
        delete(socket);
      }
    }
  }

  /**
   * @param ours whether a server of this data directory wrote it
   */
  private boolean isStale(LockFile lock, boolean ours) {
    ServerProcesses processes = processes();
    return lock.process()
        .filter(processes::isPostgres)
        .filter(holder -> !ours || processes.contains(holder) || processes.isOpaque(holder))
        .isEmpty();
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw FileFailure.of("remove " + file, e);
    }
  }

  @Override
  public void start(List<String> arguments) {
    List<String> command = settings.command("postgres", "-D", settings.dataDirectory().toString());
    command.addAll(arguments);
    run(command);
  }

  /** Starts the server as a child process with the agent's output streams. */
  public synchronized void run(List<String> command) {
    ProcessBuilder builder = PostgresTool.builder(command);
    ChildEnvironment.ofServer(builder.environment());
    Optional<ServerIdentity.Inode> directory = ServerIdentity.Inode.of(settings.dataDirectory());
    try {
      Process process =
          builder
              .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
              .redirectOutput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      try {
        remember(
            ProcessStatus.of(process.pid())
                .map(child -> new ServerIdentity(child.pid(), child.started(), directory)));
      } catch (UncheckedIOException e) {
        process.destroyForcibly();
        throw new IOException(e);
      }
      Optional<ServerIdentity> started = server;
      process
          .onExit()
          .thenRun(() -> {
            started.ifPresent(this::isAlive);
            onEnd.run();
          });
    } catch (IOException e) {
      throw new PortFailure.Refused("could not start PostgreSQL: " + e.getMessage(), e);
    }
  }

  @Override
  public void adopt() {
    if (isAlive()) {
      return;
    }
    LockFile lock = LockFile.read(pidFile);
    Optional<ProcessStatus> found = holderOf(lock).or(processes()::postmaster);
    if (found.isPresent()) {
      follow(ServerIdentity.of(found.get()));
    } else if (lock.pid().isPresent()) {
      // The postmaster died while no agent ran; its backends may still commit.
      killAll();
    }
  }

  @Override
  public boolean adoptNew() {
    return !isAlive()
        && holderOf(LockFile.read(pidFile))
            .map(ServerIdentity::of)
            .filter(this::follow)
            .isPresent();
  }

  /** False if this agent has started a server meanwhile. */
  private synchronized boolean follow(ServerIdentity found) {
    if (server.isPresent()) {
      return false;
    }
    remember(Optional.of(found));
    world.group("postmaster").spawn("wait for the postmaster to exit", () -> await(found));
    return true;
  }

  private Optional<ProcessStatus> holderOf(LockFile lock) {
    return lock.process().filter(holder -> isOurs(holder, lock));
  }

  private boolean isOurs(ProcessStatus holder, LockFile lock) {
    return processes().isOpaque(holder)
        ? lock.isOf(settings.dataDirectory()) && lock.hasStartOf(holder)
        : processes().contains(holder);
  }

  /**
   * Polls for the end of an adopted process: the JDK checks non-child processes at growing
   * intervals.
   */
  private void await(ServerIdentity adopted) {
    while (isAlive(adopted)) {
      world.sleep(ADOPTED_POLL_INTERVAL);
    }
    onEnd.run();
  }

  @Override
  public Optional<Long> pid() {
    return server.filter(this::isAlive).map(ServerIdentity::pid);
  }

  @Override
  public boolean isAlive() {
    return pid().isPresent();
  }

  /**
   * A busy backend outlives its postmaster and could commit beside the next leader. So a server is
   * down only after its remaining processes have been killed, and alive while that is unknown.
   */
  private boolean isAlive(ServerIdentity known) {
    try {
      if (known.postmaster().isPresent()) {
        return true;
      }
      killRemaining(known);
      return false;
    } catch (UncheckedIOException unknown) {
      return true;
    }
  }

  @Override
  public synchronized boolean mayRun() {
    try {
      if (server.flatMap(ServerIdentity::postmaster).filter(ProcessStatus::isKilled).isEmpty()) {
        return isAlive();
      }
      processes().killAll(server);
      return false;
    } catch (UncheckedIOException unknown) {
      return true;
    }
  }

  /** Does nothing if another server was started meanwhile. */
  private synchronized void killRemaining(ServerIdentity ended) {
    if (server.equals(Optional.of(ended))) {
      processes().killAll(server);
      remember(Optional.empty());
    }
  }

  /** Empty once the postmaster has ended, and while that is unknown. */
  private Optional<ProcessHandle> handle() {
    try {
      return server.flatMap(ServerIdentity::postmaster).flatMap(ProcessStatus::handle);
    } catch (UncheckedIOException unknown) {
      return Optional.empty();
    }
  }

  /** The status in {@code postmaster.pid}: starting, ready, standby or stopping. */
  Optional<String> status() {
    LockFile lock = LockFile.read(pidFile);
    return lock.status().filter(_ -> lock.pid().equals(pid()));
  }

  /** The folder of the first socket as configured; empty if there is none. */
  public Optional<String> socketDirectory() {
    return LockFile.read(pidFile).socketDirectory();
  }

  @Override
  public boolean handlesReload() {
    try {
      return server
          .flatMap(ServerIdentity::postmaster)
          .filter(ProcessStatus::handlesHangup)
          .isPresent();
    } catch (UncheckedIOException unknown) {
      return false;
    }
  }

  @Override
  public boolean takesConnections() {
    return status()
        .filter(status -> status.equals("ready") || status.equals("standby"))
        .isPresent();
  }

  @Override
  public boolean signal(Signal signal) {
    return handle().filter(postmaster -> Signals.send(postmaster, signal.number())).isPresent();
  }

  @Override
  public void killAll() {
    try {
      processes().killAll(server);
    } catch (UncheckedIOException e) {
      throw new PortFailure.Unavailable(
          "could not kill the processes of PostgreSQL: " + e.getMessage(), e);
    }
  }

  @Override
  public Optional<Child> child(long pid) {
    return ProcessHandle.of(pid)
        .filter(found -> found.parent().isPresent() && found.parent().equals(handle()))
        .map(LocalChild::new);
  }

  private record LocalChild(ProcessHandle process) implements Child {
    @Override
    public boolean terminate() {
      return process.isAlive() && process.destroy();
    }

    @Override
    public void wake() {
      if (process.isAlive()) {
        Signals.send(process, Signal.HUP.number());
      }
    }
  }

  @Override
  public Optional<Long> activity(boolean stopping) {
    return ServerActivity.LOCAL.of(handle(), stopping);
  }
}
