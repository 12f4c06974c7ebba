package dev.ordeal.containers.engine;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.VolumeOptions;
import dev.ordeal.names.NodeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * The settings with which a container of an environment is created.
 *
 * @param hosts the entries of its hosts file, addresses by name
 * @param files by path, copied in before it starts
 * @param volumes volume names by mount point; one that ends in {@code :ro} is read-only
 * @param user empty for the user of the image
 */
public record MemberContainerPlan(
    NodeName name,
    String image,
    String address,
    Map<String, String> hosts,
    Map<String, String> environment,
    List<String> command,
    Map<String, ContainerFile> files,
    Map<String, String> volumes,
    Privileges privileges,
    Optional<String> user) {
  /** The first process of Ordeal's images; a command that names it replaces the entry point. */
  public static final String INIT = "tini";

  /** What the processes of a container may do. */
  public enum Privileges {
    /** They have no capability. */
    NONE,
    /** They may change routes and the packet filter of their own namespace. */
    NETWORK_ADMIN,
    /**
     * They may only enter a chroot, change their user, and pass on signals after that. The root
     * file system is read-only; the folder of each file is a volume.
     */
    ISOLATED,
    /**
     * They have the engine's default capabilities, which users' images expect. The log is bounded,
     * and a command replaces the entry point.
     */
    APPLICATION
  }

  /**
   * By default a process that writes to a container's log blocks until the engine has read it, and
   * for ever when the engine has stopped reading (moby issues 31540 and 48890): server, agent and
   * guardian would hang without any fault.
   */
  private static final LogConfig NON_BLOCKING_LOG =
      new LogConfig(
          LogConfig.LoggingType.JSON_FILE, Map.of("mode", "non-blocking", "max-buffer-size", "8m"));

  public MemberContainerPlan {
    hosts = new LinkedHashMap<>(hosts);
    environment = new LinkedHashMap<>(environment);
    command = List.copyOf(command);
    files = new LinkedHashMap<>(files);
    volumes = new LinkedHashMap<>(volumes);
  }

  /** A container that runs its image as it is. */
  public static MemberContainerPlan bare(
      NodeName name, String image, String address, Map<String, String> hosts) {
    return new MemberContainerPlan(
        name,
        image,
        address,
        hosts,
        Map.of(),
        List.of(),
        Map.of(),
        Map.of(),
        Privileges.NONE,
        Optional.empty());
  }

  public MemberContainerPlan withImage(String other) {
    return new MemberContainerPlan(
        name, other, address, hosts, environment, command, files, volumes, privileges, user);
  }

  public MemberContainerPlan withCommand(List<String> other) {
    return new MemberContainerPlan(
        name, image, address, hosts, environment, other, files, volumes, privileges, user);
  }

  public MemberContainerPlan withUser(String other) {
    return new MemberContainerPlan(
        name,
        image,
        address,
        hosts,
        environment,
        command,
        files,
        volumes,
        privileges,
        Optional.of(other));
  }

  public MemberContainerPlan withVolumes(Map<String, String> other) {
    return new MemberContainerPlan(
        name, image, address, hosts, environment, command, files, other, privileges, user);
  }

  public MemberContainerPlan with(Privileges other) {
    return new MemberContainerPlan(
        name, image, address, hosts, environment, command, files, volumes, other, user);
  }

  /** The same container with further environment variables. */
  public MemberContainerPlan withVariables(Map<String, String> further) {
    Map<String, String> all = new LinkedHashMap<>(environment);
    all.putAll(further);
    return new MemberContainerPlan(
        name, image, address, hosts, all, command, files, volumes, privileges, user);
  }

  /** The same container with a further file, which all users may read. */
  public MemberContainerPlan withFile(String path, String text) {
    return withFile(path, new ContainerFile(text, Optional.empty()));
  }

  /** The same container with a further file. */
  public MemberContainerPlan withFile(String path, ContainerFile file) {
    Map<String, ContainerFile> all = new LinkedHashMap<>(files);
    all.put(path, file);
    return new MemberContainerPlan(
        name, image, address, hosts, environment, command, all, volumes, privileges, user);
  }

  /** The container, not created yet. */
  public MemberContainer on(ContainerEngine engine, OwnNetwork network, String id) {
    GenericContainer<?> container =
        new WithFiles()
            .withNetwork(network)
            .withLabel(ContainerEngine.LABEL, id)
            .withEnv(environment)
            .withStartupCheckStrategy(new ImmediateWait())
            .waitingFor(new ImmediateWait())
            .withCreateContainerCmdModifier(create -> configure(create, network));
    if (!command.isEmpty()) {
      container.withCommand(command.toArray(String[]::new));
    }
    hosts.forEach(container::withExtraHost);
    return new MemberContainer(engine, network, name, container);
  }

  /**
   * Testcontainers can neither choose the owner of a file nor copy it into a read-only container.
   */
  private final class WithFiles extends GenericContainer<WithFiles> {
    WithFiles() {
      super(DockerImageName.parse(image));
    }

    @Override
    protected void containerIsCreated(String container) {
      Map<String, Map<String, ContainerFile>> byFolder = new LinkedHashMap<>();
      files.forEach((path, file) ->
          byFolder
              .computeIfAbsent(
                  privileges == Privileges.ISOLATED ? folderOf(path) : "/",
                  _ -> new LinkedHashMap<>())
              .put(path, file));
      byFolder.forEach(
          (folder, all) -> ContainerFile.copy(getDockerClient(), container, folder, all));
    }
  }

  static String folderOf(String path) {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }

  private void configure(CreateContainerCmd create, OwnNetwork network) {
    HostConfig host = create.getHostConfig();
    host = host == null ? HostConfig.newHostConfig() : host;
    host.withLogConfig(NON_BLOCKING_LOG);
    List<Mount> mounts =
        new ArrayList<>(volumes.entrySet().stream().map(MemberContainerPlan::mount).toList());
    switch (privileges) {
      case NONE -> host.withCapDrop(Capability.ALL);
      case NETWORK_ADMIN -> host.withCapAdd(Capability.NET_ADMIN);
      case APPLICATION ->
          host.withLogConfig(
              new LogConfig(
                  LogConfig.LoggingType.JSON_FILE,
                  Map.of("mode", "non-blocking", "max-size", "4m", "max-file", "2")));
      case ISOLATED -> {
        host.withCapDrop(Capability.ALL)
            .withCapAdd(
                Capability.SYS_CHROOT, Capability.SETUID, Capability.SETGID, Capability.KILL)
            .withSecurityOpts(List.of("no-new-privileges"))
            .withReadonlyRootfs(true);
        files.keySet().stream()
            .map(MemberContainerPlan::folderOf)
            .distinct()
            .forEach(
                folder -> mounts.add(new Mount().withType(MountType.VOLUME).withTarget(folder)));
      }
    }
    if (!command.isEmpty()
        && (privileges == Privileges.APPLICATION || command.getFirst().equals(INIT))) {
      create.withEntrypoint(command.getFirst()).withCmd(command.subList(1, command.size()));
    }
    user.ifPresent(create::withUser);
    create
        .withName(network.name() + "-" + name)
        .withHostName(name.value())
        .withIpv4Address(address)
        .withHostConfig(host.withMounts(mounts));
  }

  private static Mount mount(Map.Entry<String, String> volume) {
    return new Mount()
        .withType(MountType.VOLUME)
        .withSource(volume.getValue().replace(":ro", ""))
        .withReadOnly(volume.getValue().endsWith(":ro"))
        .withTarget(volume.getKey())
        .withVolumeOptions(new VolumeOptions().withNoCopy(true));
  }
}
