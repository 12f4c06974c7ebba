package dev.ordeal.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.HostConfig;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.DataVolume;
import dev.ordeal.environment.plan.Images;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.MountableFile;

/**
 * A volume with ext4 on a loop device of its own, which can be frozen. Needs e2fsprogs on this
 * machine, and an engine that runs as root.
 */
final class LoopDisk implements AutoCloseable {
  private static final Duration THAWS_AFTER = Started.PATIENCE.plusSeconds(30);
  private static final String FORMAT =
      """
      PATH=$PATH:/usr/sbin:/sbin
      truncate -s 256M "$1"
      mkfs.ext4 -q -b4096 -m0 -L "$2" -E root_owner=999:999 "$1"
      debugfs -w -R 'rmdir lost+found' "$1"
      gzip -1 "$1"
      """;

  private final ContainerEngine engine = ContainerEngine.connect();
  private final String image = Images.configured().postgres();
  private final String label = UUID.randomUUID().toString().substring(0, 13);
  private final GenericContainer<?> holder = new GenericContainer<>(image);
  private final String volume;
  private final String script;
  private final String device;

  LoopDisk(String volume, Path folder) throws IOException, InterruptedException {
    this.volume = volume;
    try (var source = requireNonNull(LoopDisk.class.getResourceAsStream("loop-disk.py"))) {
      script = new String(source.readAllBytes(), UTF_8);
    }
    String file = folder.resolve(label).toString();
    Process format =
        new ProcessBuilder("sh", "-ec", FORMAT, "sh", file, label)
            .redirectErrorStream(true)
            .start();
    assertThat(format.waitFor(Started.PATIENCE)).as("mkfs.ext4 has ended").isTrue();
    assertThat(format.exitValue())
        .as(new String(format.getInputStream().readAllBytes(), UTF_8))
        .isZero();
    holder
        .withCopyFileToContainer(MountableFile.forHostPath(file + ".gz", 0644), "/disk.gz")
        .withTmpFs(Map.of("/image", "rw"))
        .withNetworkMode("none")
        .withCreateContainerCmdModifier(create -> {
          create.withUser("root").withEntrypoint("python3", "-c", script, "attach", label);
          requireNonNull(create.getHostConfig())
              .withCapDrop(Capability.ALL)
              .withCapAdd(Capability.MKNOD)
              .withDevices(Device.parse("/dev/loop-control"))
              .withDeviceCgroupRules(List.of("b 7:* rwm"));
        })
        .waitingFor(Wait.forLogMessage("/dev/loop\\d+\\s*", 1))
        .start();
    device = holder.getLogs().strip();
    engine
        .client()
        .createVolumeCmd()
        .withName(volume)
        .withLabels(ContainerEngine.labels(volume))
        .withDriverOpts(Map.of("type", "ext4", "device", device))
        .exec();
  }

  /**
   * Blocks all writes until the result is closed. The helper is unknown to the reaper, so that it
   * outlives a killed test and thaws the disk.
   */
  AutoCloseable freeze() {
    String seconds = Long.toString(THAWS_AFTER.toSeconds());
    String helper =
        engine
            .client()
            .createContainerCmd(image)
            .withUser("root")
            .withEntrypoint("tini", "--", "python3", "-c", script, "freeze", label, device, seconds)
            .withHostConfig(
                HostConfig.newHostConfig()
                    .withAutoRemove(true)
                    .withNetworkMode("none")
                    .withCapAdd(Capability.SYS_ADMIN)
                    .withBinds(Bind.parse(volume + ":/disk")))
            .exec()
            .getId();
    engine.client().startContainerCmd(helper).exec();
    Started.eventually(
        () -> engine.exec(helper, "root", Started.LIMIT, "test", "-e", "/frozen").ok());
    return () -> {
      // Fails if the disk has thawed by itself, which would invalidate the test.
      engine.client().killContainerCmd(helper).withSignal("TERM").exec();
      Started.eventually(() -> isGone(helper));
    };
  }

  private boolean isGone(String container) {
    try {
      engine.client().inspectContainerCmd(container).exec();
      return false;
    } catch (NotFoundException e) {
      return true;
    }
  }

  @Override
  public void close() {
    try (holder) {
      new DataVolume(engine, volume).remove();
    }
  }
}
