package dev.ordeal.containers.engine;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.util.Map;

/**
 * The data volume of a member. By default it is a tmpfs of a fixed size, so that a full disk is a
 * real ENOSPC and needs no privilege.
 */
public record DataVolume(ContainerEngine engine, String name) {
  /** The user that owns it, {@code postgres} in the image. */
  private static final int OWNER = 999;

  /** The error of Podman before 4.8 for the size option, which it takes for a disk quota. */
  private static final String NO_SIZE = "Project Quota";

  /** For pages of 4 KiB; with larger pages the volume is larger too. */
  private static final int PAGES_PER_MEGABYTE = 256;

  public static DataVolume create(
      ContainerEngine engine, String name, int megabytes, Map<String, String> labels) {
    String owner = ",uid=%d,gid=%d,mode=0700".formatted(OWNER, OWNER);
    return create(engine, name, megabytes, owner, labels);
  }

  /** A volume that gets the owner, the mode and the contents of the folder it is mounted on. */
  public static DataVolume createForAnyImage(
      ContainerEngine engine, String name, int megabytes, Map<String, String> labels) {
    return create(engine, name, megabytes, "", labels);
  }

  /** A volume that mounts {@code disk}. */
  public static DataVolume createOn(
      ContainerEngine engine, String name, BlockDisk disk, Map<String, String> labels) {
    engine
        .client()
        .createVolumeCmd()
        .withName(name)
        .withDriver("local")
        .withLabels(labels)
        .withDriverOpts(Map.of("type", "ext4", "device", disk.device()))
        .exec();
    return new DataVolume(engine, name);
  }

  /** An ordinary volume on the engine's disk, without a limit. */
  public static DataVolume createOnDisk(
      ContainerEngine engine, String name, Map<String, String> labels) {
    engine.client().createVolumeCmd().withName(name).withDriver("local").withLabels(labels).exec();
    return new DataVolume(engine, name);
  }

  private static DataVolume create(
      ContainerEngine engine,
      String name,
      int megabytes,
      String options,
      Map<String, String> labels) {
    try {
      create(engine, name, "size=" + megabytes + "m" + options, labels);
    } catch (DockerException refused) {
      if (!String.valueOf(refused.getMessage()).contains(NO_SIZE)) {
        throw refused;
      }
      create(engine, name, "nr_blocks=" + megabytes * PAGES_PER_MEGABYTE + options, labels);
    }
    return new DataVolume(engine, name);
  }

  private static void create(
      ContainerEngine engine, String name, String options, Map<String, String> labels) {
    engine
        .client()
        .createVolumeCmd()
        .withName(name)
        .withDriver("local")
        .withLabels(labels)
        .withDriverOpts(Map.of("type", "tmpfs", "device", "tmpfs", "o", options))
        .exec();
  }

  /** Its path on the engine's machine. */
  public String folder() {
    return engine.client().inspectVolumeCmd(name).exec().getMountpoint();
  }

  /** Idempotent. */
  public void remove() {
    try {
      engine.client().removeVolumeCmd(name).exec();
    } catch (NotFoundException e) {
      // It is gone already.
    }
  }
}
