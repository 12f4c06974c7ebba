package dev.ordeal.containers.engine;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.HostConfig;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The container that attaches and controls the loop devices of an environment ({@code
 * docker/disks}). The reaper does not know it, because a file system would stay frozen after
 * SIGKILL. It cleans up and removes itself when its connection with this process ends.
 */
public final class DiskKeeper implements AutoCloseable {
  public static final String IMAGE = "ordeal/disks:local";

  /** A freeze or a sync first writes all cached data. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private static final long SPARE_MEGABYTES = 1024;

  private final ContainerEngine engine;
  private final World world;
  private final String environment;
  private final String container;
  private final KeptShell commands;

  private DiskKeeper(ContainerEngine engine, World world, String environment) {
    this.engine = engine;
    this.world = world;
    this.environment = environment;
    container = containerOf(environment);
    commands =
        new KeptShell((input, output) ->
            engine
                .client()
                .attachContainerCmd(container)
                .withStdIn(input)
                .withStdOut(true)
                .withFollowStream(true)
                .exec(output));
  }

  /**
   * @throws UnsupportedProject if the engine does not allow it
   */
  public static DiskKeeper start(ContainerEngine engine, World world, String environment) {
    HostConfig host =
        HostConfig.newHostConfig()
            .withAutoRemove(true)
            .withNetworkMode("none")
            .withCapAdd(Capability.SYS_ADMIN, Capability.MKNOD)
            // The default profiles forbid all mounts.
            .withSecurityOpts(List.of("apparmor=unconfined", "label=disable"))
            .withDevices(Device.parse("/dev/loop-control"))
            .withDeviceCgroupRules(List.of("b 7:* rwm"));
    new AbandonedDisks(engine, world).thawAll();
    String name = containerOf(environment);
    try {
      engine
          .client()
          .createContainerCmd(IMAGE)
          .withName(name)
          .withLabels(Map.of(ContainerEngine.LABEL, environment))
          .withStdinOpen(true)
          .withStdInOnce(true)
          .withHostConfig(host)
          .exec();
      engine.client().startContainerCmd(name).exec();
    } catch (DockerException e) {
      engine.remove(name);
      throw unsupported(e);
    }
    return new DiskKeeper(engine, world, environment);
  }

  static String containerOf(String environment) {
    return environment + "-ordeal-disks";
  }

  /**
   * Creates disks of these sizes in megabytes.
   *
   * @throws UnsupportedProject if the engine cannot provide them, or if they could fill its own
   *     disk
   */
  public Map<NodeName, BlockDisk> create(Map<NodeName, Integer> sizes) {
    long needed = sizes.values().stream().mapToLong(size -> size).sum() + SPARE_MEGABYTES;
    long free = Long.parseLong(ask("free"));
    if (free < needed) {
      throw new UnsupportedProject(
          "`storage: block` needs %d MB on the engine's disk, which has %d MB free; lower `disk`"
              .formatted(needed, free));
    }
    Map<NodeName, BlockDisk> disks = new LinkedHashMap<>();
    try {
      sizes.forEach((name, size) ->
          disks.put(name, new BlockDisk(this, name, ask("create " + name + " " + size))));
    } catch (EnvironmentFailed e) {
      throw unsupported(e);
    }
    return disks;
  }

  private static UnsupportedProject unsupported(RuntimeException cause) {
    return new UnsupportedProject(
        "this container engine does not support `storage: block`: "
            + cause.getMessage()
            + "; use one that runs as root on Linux 5.8 or later, or `storage: memory`");
  }

  /**
   * Fails if it has ended: the disks have then failed, and their loop devices may belong to others.
   */
  public void requireRunning() {
    try {
      ask("free");
    } catch (EnvironmentFailed e) {
      throw new EnvironmentFailed(
          "the disks were lost, because " + container + " has ended; repeat the run", e);
    }
  }

  String ask(String command) {
    try {
      ExecAnswer answer = commands.run(command, LIMIT);
      if (!answer.ok()) {
        throw new IOException(answer.output());
      }
      return answer.output();
    } catch (IOException e) {
      throw new EnvironmentFailed(
          "the disk command '%s' failed: %s".formatted(command, e.getMessage()), e);
    }
  }

  /** Runs a program as root, with the disks mounted below {@code /volumes}. */
  public ExecAnswer exec(Duration limit, String... command) {
    return engine.exec(container, "root", limit, command);
  }

  /** Thaws and shuts down all disks. Each loop device is detached when its member is removed. */
  @Override
  public void close() {
    try {
      new AbandonedDisks(engine, world).thawThoseOf(environment);
    } finally {
      commands.close();
    }
    new Wait(world, world.monotonic().plus(LIMIT))
        .until(this::isGone, "timed out waiting for " + container + " to release its disks");
  }

  private boolean isGone() {
    try {
      engine.client().inspectContainerCmd(container).exec();
      return false;
    } catch (NotFoundException e) {
      return true;
    }
  }
}
