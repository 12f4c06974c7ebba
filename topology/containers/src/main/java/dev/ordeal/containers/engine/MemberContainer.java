package dev.ordeal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.RestartPolicy;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Machine;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/** Controls a container of an environment after Testcontainers has created and started it. */
public final class MemberContainer implements Machine {
  private static final int FREEZE_ATTEMPTS = 5;

  private final ContainerEngine engine;
  private final OwnNetwork network;
  private final NodeName name;
  private final GenericContainer<?> container;
  private final Map<String, KeptShell> shells = new ConcurrentHashMap<>();
  private volatile Optional<BlockDisk> disk = Optional.empty();
  private volatile Optional<DelayedKill> delayedKill = Optional.empty();
  private volatile Consumer<String> companion = _ -> {};

  MemberContainer(
      ContainerEngine engine, OwnNetwork network, NodeName name, GenericContainer<?> container) {
    this.engine = engine;
    this.network = network;
    this.name = name;
    this.container = container;
  }

  /**
   * A container that something else creates.
   *
   * @param id its ID, or its name in the engine
   */
  public static MemberContainer existing(
      ContainerEngine engine, OwnNetwork network, NodeName name, String id) {
    return new MemberContainer(engine, network, name, new ExistingContainer(id));
  }

  private static final class ExistingContainer extends GenericContainer<ExistingContainer> {
    private final String id;

    ExistingContainer(String id) {
      super(DockerImageName.parse("none"));
      this.id = id;
    }

    @Override
    public String getContainerId() {
      return id;
    }
  }

  @Override
  public NodeName name() {
    return name;
  }

  public GenericContainer<?> container() {
    return container;
  }

  public String id() {
    return container.getContainerId();
  }

  /** Whether the container was ever created. */
  public boolean wasCreated() {
    return container.getContainerId() != null;
  }

  @Override
  public String status() {
    if (delayedKill.filter(DelayedKill::isPending).isPresent()) {
      return "exited";
    }
    try {
      ContainerState state = inspect().getState();
      String status = state.getStatus();
      return status == null ? "unknown" : status.toLowerCase(Locale.ROOT);
    } catch (NotFoundException e) {
      return "gone";
    }
  }

  @Override
  public void kill() {
    finishPowerOff();
    killNow();
  }

  private void killNow() {
    // A process that waits for a frozen disk cannot exit.
    disk.ifPresent(BlockDisk::thaw);
    network.lock().leave(this::killLocked);
    closeShells();
    disk.ifPresent(BlockDisk::recover);
  }

  /**
   * Lets a power loss use a {@link DelayedKill}; the container needs Bash.
   *
   * @param user who runs all its processes
   */
  public void delayKills(World world, String user) {
    delayedKill =
        Optional.of(
            new DelayedKill(world, (line, limit) -> shellOf(user).run(line, limit), this::killNow));
  }

  /** Does the work in advance that would delay {@link #powerOff}. */
  public void preparePowerOff() {
    delayedKillIfRunning().ifPresent(DelayedKill::prepare);
  }

  @Override
  public void powerOff() {
    delayedKillIfRunning().ifPresentOrElse(DelayedKill::begin, this::kill);
  }

  /** A disk that has lost its unsynced writes has to be recovered at once. */
  private Optional<DelayedKill> delayedKillIfRunning() {
    return delayedKill.filter(_ -> disk.isEmpty() && status().equals("running"));
  }

  /** Precedes every operation that depends on whether the container runs. */
  private void finishPowerOff() {
    delayedKill.ifPresent(DelayedKill::finish);
  }

  @Override
  public boolean dropUnsyncedWrites() {
    disk.ifPresent(BlockDisk::losePower);
    return disk.isPresent();
  }

  /** Empty unless its data is on block storage. */
  public Optional<BlockDisk> disk() {
    return disk;
  }

  public void useDisk(BlockDisk mounted) {
    disk = Optional.of(mounted);
  }

  /**
   * As if its first process crashed. The engine takes a kill for the user's wish to stop it, so its
   * restart policy is applied here.
   */
  public void crash() {
    var before = inspect();
    kill();
    Integer restarts = before.getRestartCount();
    RestartPolicy policy = before.getHostConfig().getRestartPolicy();
    if (policy != null && restartsAfterCrash(policy, restarts == null ? 0 : restarts)) {
      start();
    }
  }

  static boolean restartsAfterCrash(RestartPolicy policy, int restarts) {
    Integer most = policy.getMaximumRetryCount();
    return switch (String.valueOf(policy.getName())) {
      case "always", "unless-stopped" -> true;
      case "on-failure" -> most == null || most == 0 || restarts < most;
      default -> false;
    };
  }

  @Override
  public String startedAt() {
    return String.valueOf(inspect().getState().getStartedAt());
  }

  private void killLocked() {
    network.lock().markEnding(id());
    try {
      client().killContainerCmd(id()).exec();
    } catch (NotFoundException e) {
      // It has been removed.
    } catch (ConflictException e) {
      // It is not running, or it is paused and its cgroup version holds SIGKILL back.
      if (status().equals("paused")) {
        resume();
        client().killContainerCmd(id()).exec();
      }
    }
  }

  @Override
  public void start() {
    finishPowerOff();
    String status = status();
    if (status.equals("paused")) {
      resume();
    } else if (status.equals("exited")) {
      disk.ifPresent(BlockDisk::requireAttached);
      disk.ifPresent(BlockDisk::recover);
    }
    network.lock().join(this::startLocked);
  }

  private void startLocked() {
    try {
      client().startContainerCmd(id()).exec();
    } catch (NotModifiedException e) {
      // It runs already.
    }
  }

  /**
   * Sends SIGTERM, and SIGKILL after {@code limit}. Does not hold the network's lock, so that
   * members that are stopped together shut down in parallel, as they would on separate machines.
   */
  @Override
  public void stop(Duration limit) {
    finishPowerOff();
    disk.ifPresent(BlockDisk::thaw);
    try {
      client().stopContainerCmd(id()).withTimeout((int) limit.toSeconds()).exec();
    } catch (NotModifiedException e) {
      // It has stopped already.
    }
    network.lock().markEnding(id());
    closeShells();
    disk.ifPresent(BlockDisk::recover);
  }

  private void closeShells() {
    shells.values().forEach(KeptShell::close);
  }

  /**
   * Freezes every process in it. The freezer of cgroup v1 gives up when a process is busy in the
   * kernel, and thaws all again; then this tries again.
   */
  @Override
  public void pause() {
    finishPowerOff();
    for (int attempt = 1; ; attempt++) {
      try {
        client().pauseContainerCmd(id()).exec();
        companion.accept("STOP");
        return;
      } catch (InternalServerErrorException e) {
        boolean gaveUp = String.valueOf(e.getMessage()).contains("unable to freeze");
        if (!gaveUp || attempt == FREEZE_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  @Override
  public void resume() {
    try {
      client().unpauseContainerCmd(id()).exec();
    } catch (DockerException e) {
      if (status().equals("paused")) {
        throw e;
      }
    }
    companion.accept("CONT");
  }

  /**
   * Makes processes in another container pause and resume with this one.
   *
   * @param signal sends them the signal of that name
   */
  public void pauseWith(Consumer<String> signal) {
    companion = signal;
  }

  /** Makes its next start begin with new data; works on a stopped container too. */
  public void markFresh() {
    write("/var/lib/ordeal/fresh", "fresh\n");
  }

  @Override
  public void write(String path, String text) {
    // For a copy, the engine mounts the volumes of a stopped container.
    disk.ifPresent(BlockDisk::requireAttached);
    container.copyFileToContainer(Transferable.of(text), path);
  }

  /** Replaces a file in an existing folder; no process sees it half written. */
  public void replace(String path, ContainerFile file) {
    disk.ifPresent(BlockDisk::requireAttached);
    boolean runs = status().equals("running");
    String written = runs ? path + ".new" : path;
    ContainerFile.copy(client(), id(), MemberContainerPlan.folderOf(path), Map.of(written, file));
    if (runs) {
      ExecAnswer moved = exec("root", Duration.ofSeconds(20), "mv", "-f", written, path);
      if (!moved.ok()) {
        throw new EnvironmentFailed(
            "could not replace %s in %s: %s".formatted(path, name, moved.describe()));
      }
    }
  }

  @Override
  public ExecAnswer exec(String user, Duration limit, String... command) {
    finishPowerOff();
    return engine.exec(id(), user, limit, command);
  }

  @Override
  public void saveLog(Instant since, Path file) {
    engine.log(id(), since, file);
  }

  /** For short commands that are repeated; the container needs Bash. */
  public KeptShell shell() {
    return new KeptShell(client(), this::id, "root");
  }

  /**
   * As {@link #exec}, but through a shell that ends with the container, and so with the errors
   * among the output, on one line.
   */
  public ExecAnswer execInShell(String user, Duration limit, String... command) throws IOException {
    finishPowerOff();
    return shellOf(user).run(limit, command);
  }

  private KeptShell shellOf(String user) {
    return shells.computeIfAbsent(user, _ -> new KeptShell(client(), this::id, user));
  }

  InspectContainerResponse inspect() {
    return client().inspectContainerCmd(id()).exec();
  }

  public void execDetached(String user, String... command) {
    finishPowerOff();
    engine.execDetached(id(), user, command);
  }

  /**
   * Kills and removes it with its anonymous volumes. Idempotent. Holds the network's lock only to
   * disconnect, so that several can be removed in parallel.
   */
  public void remove() {
    if (!wasCreated()) {
      return;
    }
    finishPowerOff();
    closeShells();
    leave();
    engine.remove(id());
  }

  /** Disconnects it from its network. Idempotent. */
  public void leave() {
    network.lock().leave(this::disconnect);
  }

  private void disconnect() {
    try {
      client()
          .disconnectFromNetworkCmd()
          .withNetworkId(network.getId())
          .withContainerId(id())
          .exec();
    } catch (DockerException e) {
      // Not connected, or gone.
    }
  }

  private DockerClient client() {
    return engine.client();
  }
}
