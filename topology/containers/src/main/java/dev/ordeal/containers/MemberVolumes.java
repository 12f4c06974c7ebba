package dev.ordeal.containers;

import dev.ordeal.containers.engine.BlockDisk;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.DataVolume;
import dev.ordeal.containers.engine.DiskKeeper;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The data volumes of an environment, in memory or on block storage. */
final class MemberVolumes {
  /** Stands for the archive among the owners of volumes. */
  static final NodeName ARCHIVE = new NodeName("ordeal-wal-archive");

  private static final String ARCHIVE_FOLDER = "/var/lib/wal-archive";
  private static final int STORE_MEGABYTES = 512;

  private final EnvironmentPlan plan;
  private final Optional<DiskKeeper> keeper;
  private final Map<NodeName, BlockDisk> disks = new LinkedHashMap<>();
  private final Map<NodeName, DataVolume> volumes = new LinkedHashMap<>();

  MemberVolumes(ContainerEngine engine, World world, EnvironmentPlan plan, String id) {
    this.plan = plan;
    keeper =
        plan.offers(Capability.BLOCK_STORAGE)
            ? Optional.of(DiskKeeper.start(engine, world, id))
            : Optional.empty();
    try {
      create(engine, id);
    } catch (RuntimeException e) {
      releaseDisks();
      remove();
      throw e;
    }
  }

  private void create(ContainerEngine engine, String id) {
    Map<String, String> labels = ContainerEngine.labels(id);
    Map<NodeName, Integer> sizes = new LinkedHashMap<>();
    plan.nodes().forEach(node -> sizes.put(node, plan.diskMegabytes()));
    if (keeper.isPresent()) {
      plan.store().members().forEach(member -> sizes.put(member, STORE_MEGABYTES));
      disks.putAll(keeper.get().create(sizes));
    }
    if (plan.hasArchive()) {
      // It also has the backups, and takes only the memory that it uses.
      sizes.put(ARCHIVE, 3 * plan.diskMegabytes());
    }
    sizes.forEach((owner, size) -> {
      BlockDisk disk = disks.get(owner);
      String name = id + "-" + owner;
      volumes.put(
          owner,
          disk == null
              ? DataVolume.create(engine, name, size, labels)
              : DataVolume.createOn(engine, name, disk, labels));
    });
  }

  /** Where the container that keeps a volume has mounted it. */
  static String folder(NodeName owner) {
    return "/volumes/" + owner;
  }

  /**
   * The mounts that keep the volumes in memory, which are lost when no running container has them.
   */
  Map<String, String> keepingMounts() {
    Map<String, String> mounts = new LinkedHashMap<>();
    volumes.keySet().stream()
        .filter(owner -> !disks.containsKey(owner))
        .forEach(owner -> mount(owner, folder(owner), mounts));
    return mounts;
  }

  /** The names of a member's volumes by mount point. */
  Map<String, String> mountsOf(NodeName member) {
    Map<String, String> mounts = new LinkedHashMap<>();
    if (plan.nodes().contains(member)) {
      mount(member, "/var/lib/postgresql/data", mounts);
      mount(ARCHIVE, ARCHIVE_FOLDER, mounts);
    } else {
      mount(member, "/var/lib/ordeal-disk", mounts);
    }
    return mounts;
  }

  Map<String, String> readOnlyArchive() {
    return Map.of(ARCHIVE_FOLDER, Objects.requireNonNull(volumes.get(ARCHIVE)).name() + ":ro");
  }

  private void mount(NodeName owner, String point, Map<String, String> mounts) {
    Optional.ofNullable(volumes.get(owner)).ifPresent(volume -> mounts.put(point, volume.name()));
  }

  Optional<BlockDisk> disk(NodeName member) {
    return Optional.ofNullable(disks.get(member));
  }

  /** Makes the state at the start durable, as it is on machines that have run for a while. */
  void sync() {
    disks.forEach((member, disk) -> {
      if (disk.isEmpty()) {
        throw new UnsupportedProject(
            "the image of %s does not support `storage: block`; derive it from Ordeal's"
                .formatted(member));
      }
      disk.sync();
    });
  }

  /** Before the containers are removed, which a frozen disk would prevent. */
  void releaseDisks() {
    keeper.ifPresent(DiskKeeper::close);
  }

  void remove() {
    Parallel.forEach(List.copyOf(volumes.values()), DataVolume::remove);
  }

  /** See {@link DiskKeeper#requireRunning}. */
  void requireAttached() {
    keeper.ifPresent(DiskKeeper::requireRunning);
  }
}
