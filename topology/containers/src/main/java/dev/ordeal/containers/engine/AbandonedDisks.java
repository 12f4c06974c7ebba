package dev.ordeal.containers.engine;

import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.VolumeOptions;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Thaws the disks whose {@link DiskKeeper} was killed; their members could never be removed. */
record AbandonedDisks(ContainerEngine engine, World world) {
  /** The members of an environment that ends normally outlive its keeper by less than this. */
  private static final Duration REMOVAL = Duration.ofSeconds(30);

  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** The exit status of {@code fsfreeze} is the same for every error. */
  private static final String NOT_FROZEN = "unfreeze failed: Invalid argument";

  /** Those of all environments. */
  void thawAll() {
    Moment deadline = world.monotonic().plus(REMOVAL);
    List<String> volumes = new ArrayList<>(find(_ -> true));
    while (!volumes.isEmpty() && !world.monotonic().isAfter(deadline)) {
      world.sleep(Duration.ofMillis(500));
      volumes.retainAll(find(_ -> true));
    }
    Parallel.forEach(volumes, this::thaw);
  }

  /** Does nothing while the keeper works. */
  void thawThoseOf(String environment) {
    if (!hasKeeper(environment)) {
      Parallel.forEach(find(environment::equals), this::thaw);
    }
  }

  /** Only volumes that are still mounted: the device of any other may belong to someone else. */
  private List<String> find(Predicate<String> environments) {
    return engine
        .client()
        .listVolumesCmd()
        .withFilter("label", List.of(ContainerEngine.LABEL))
        .exec()
        .getVolumes()
        .stream()
        .filter(
            volume -> volume.getOptions() != null && "ext4".equals(volume.getOptions().get("type")))
        .filter(volume -> environments.test(environmentOf(volume)))
        .filter(volume -> !hasKeeper(environmentOf(volume)))
        .map(InspectVolumeResponse::getName)
        .filter(this::isMounted)
        .toList();
  }

  private static String environmentOf(InspectVolumeResponse volume) {
    return String.valueOf(volume.getLabels().get(ContainerEngine.LABEL));
  }

  /**
   * A killed keeper that waits for a frozen disk cannot exit, so the engine lists it as running.
   */
  private boolean hasKeeper(String environment) {
    try {
      return engine.exec(DiskKeeper.containerOf(environment), "root", LIMIT, "true").ok();
    } catch (DockerException | EnvironmentFailed e) {
      return false;
    }
  }

  private boolean isMounted(String volume) {
    return !engine
        .client()
        .listContainersCmd()
        .withFilter("volume", List.of(volume))
        .exec()
        .isEmpty();
  }

  private void thaw(String volume) {
    String name = ContainerNames.unique("thaw");
    thaw(volume, name, ContainerEngine.labels(name));
  }

  /**
   * Thaws the disk from a new container with this name and these labels.
   *
   * @throws EnvironmentFailed if the disk may still be frozen
   */
  void thaw(String volume, String name, Map<String, String> labels) {
    Mount mount =
        new Mount()
            .withType(MountType.VOLUME)
            .withSource(volume)
            .withTarget("/disk")
            .withVolumeOptions(new VolumeOptions().withNoCopy(true));
    engine
        .client()
        .createContainerCmd(DiskKeeper.IMAGE)
        .withName(name)
        .withLabels(labels)
        .withEntrypoint("sleep", "infinity")
        .withHostConfig(
            HostConfig.newHostConfig()
                .withNetworkMode("none")
                .withCapAdd(Capability.SYS_ADMIN)
                .withSecurityOpts(List.of("label=disable"))
                .withMounts(List.of(mount)))
        .exec();
    try {
      engine.client().startContainerCmd(name).exec();
      ExecAnswer answer = engine.exec(name, "root", LIMIT, "fsfreeze", "--unfreeze", "/disk");
      if (!answer.ok() && !answer.errors().contains(NOT_FROZEN)) {
        throw new EnvironmentFailed(
            "could not thaw the volume %s: %s; run `fsfreeze --unfreeze` on its mount point on the engine's host"
                .formatted(volume, answer.describe()));
      }
    } finally {
      engine.remove(name);
    }
  }
}
