package dev.ordeal.containers.engine;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.VolumeOptions;
import dev.ordeal.names.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;

/**
 * How to create a container.
 *
 * @param hosts the entries of its hosts file, addresses by name
 * @param files contents by path, copied in before it starts
 * @param volumes volume names by mount point
 * @param networkAdmin whether it may change routes and the packet filter of its own namespace
 * @param user empty for the user of the image
 */
public record MemberContainerPlan(
    NodeName name,
    String image,
    String address,
    Map<String, String> hosts,
    Map<String, String> environment,
    List<String> command,
    Map<String, String> files,
    Map<String, String> volumes,
    boolean networkAdmin,
    Optional<String> user) {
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

  /** A container that runs as the user of its image. */
  public MemberContainerPlan(
      NodeName name,
      String image,
      String address,
      Map<String, String> hosts,
      Map<String, String> environment,
      List<String> command,
      Map<String, String> files,
      Map<String, String> volumes,
      boolean networkAdmin) {
    this(
        name,
        image,
        address,
        hosts,
        environment,
        command,
        files,
        volumes,
        networkAdmin,
        Optional.empty());
  }

  /** A container that runs its image as it is. */
  public static MemberContainerPlan bare(
      NodeName name, String image, String address, Map<String, String> hosts) {
    return new MemberContainerPlan(
        name, image, address, hosts, Map.of(), List.of(), Map.of(), Map.of(), false);
  }

  public MemberContainerPlan withImage(String other) {
    return new MemberContainerPlan(
        name, other, address, hosts, environment, command, files, volumes, networkAdmin, user);
  }

  public MemberContainerPlan withCommand(List<String> other) {
    return new MemberContainerPlan(
        name, image, address, hosts, environment, other, files, volumes, networkAdmin, user);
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
        networkAdmin,
        Optional.of(other));
  }

  /** The same container with further environment variables. */
  public MemberContainerPlan withVariables(Map<String, String> further) {
    Map<String, String> all = new LinkedHashMap<>(environment);
    all.putAll(further);
    return new MemberContainerPlan(
        name, image, address, hosts, all, command, files, volumes, networkAdmin, user);
  }

  /** The same container with a further file. */
  public MemberContainerPlan withFile(String path, String text) {
    Map<String, String> all = new LinkedHashMap<>(files);
    all.put(path, text);
    return new MemberContainerPlan(
        name, image, address, hosts, environment, command, all, volumes, networkAdmin, user);
  }

  /** The container, not created yet. */
  public MemberContainer on(ContainerEngine engine, OwnNetwork network, String id) {
    GenericContainer<?> container =
        new GenericContainer<>(DockerImageName.parse(image))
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
    files.forEach((path, text) -> container.withCopyToContainer(Transferable.of(text), path));
    return new MemberContainer(engine, network, name, container);
  }

  private void configure(CreateContainerCmd create, OwnNetwork network) {
    HostConfig host = create.getHostConfig();
    host = host == null ? HostConfig.newHostConfig() : host;
    host.withLogConfig(NON_BLOCKING_LOG);
    host.withMounts(volumes.entrySet().stream().map(MemberContainerPlan::mount).toList());
    if (networkAdmin) {
      host.withCapAdd(Capability.NET_ADMIN);
    } else {
      host.withCapDrop(Capability.ALL);
    }
    user.ifPresent(create::withUser);
    create
        .withName(network.name() + "-" + name)
        .withHostName(name.value())
        .withIpv4Address(address)
        .withHostConfig(host);
  }

  private static Mount mount(Map.Entry<String, String> volume) {
    return new Mount()
        .withType(MountType.VOLUME)
        .withSource(volume.getValue())
        .withTarget(volume.getKey())
        .withVolumeOptions(new VolumeOptions().withNoCopy(true));
  }
}
