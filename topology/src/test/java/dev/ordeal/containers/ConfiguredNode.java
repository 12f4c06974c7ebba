package dev.ordeal.containers;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.DataVolume;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.environment.plan.StoreTimers;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.testcontainers.utility.MountableFile;

/**
 * A node in which neither agent nor server runs, beside one etcd, for configurations as users write
 * them: 198.18.0.11 in them is the node, 198.18.0.21 to 23 are the etcd.
 */
final class ConfiguredNode implements AutoCloseable {
  private static final NodeName NODE = new NodeName("pg-1");
  private static final NodeName STORE = new NodeName("etcd1");
  private static final String FOLDER = "/opt/people";

  /** The usual folders for data; one volume is mounted at all of them. */
  private static final List<String> DATA =
      List.of("/data", "/pg", "/var/lib/pgsql", "/var/lib/postgresql");

  private static final String PREFIX_IN_FILES = "198.18.0.";
  private static final int NODE_HOST = 11;
  private static final int STORE_HOST = 21;
  private static final int MEGABYTES = 512;
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private final OwnNetwork network;
  private final DataVolume volume;
  private final MemberContainer store;
  private final MemberContainer node;

  /** Starts both, the node from an image with the agent as it was built last. */
  ConfiguredNode(Path configurations) {
    Images images = Images.configured();
    ContainerEngine engine = ContainerEngine.connect();
    ReferenceImage.buildIfNeeded(Set.of(AgentPlan.Kind.REFERENCE), images);
    byte[] suffix = new byte[3];
    ThreadLocalRandom.current().nextBytes(suffix);
    String id = "ordeal-people-" + HexFormat.of().formatHex(suffix);
    Map<String, String> labels = ContainerEngine.labels(id);
    network = OwnNetwork.create(engine, id, labels);
    volume = DataVolume.create(engine, id + "-" + NODE, MEGABYTES, labels);
    String nodeAddress = network.subnet().container(NODE_HOST);
    String storeAddress = network.subnet().container(STORE_HOST);
    Map<String, String> hosts = new LinkedHashMap<>();
    List.of("patroni1", "pgnode01").forEach(name -> hosts.put(name, nodeAddress));
    List.of("etcd1", "etcd2", "etcd3").forEach(name -> hosts.put(name, storeAddress));
    var plan =
        new StorePlan(
            List.of(STORE),
            new StoreTimers.Etcd(Duration.ofMillis(50), Duration.ofMillis(500), true));
    store =
        StoreLaunches.of(plan, List.of(), images, Optional.empty())
            .member(
                MemberContainerPlan.bare(STORE, images.store(plan.kind()), storeAddress, Map.of()))
            .on(engine, network, id);
    Map<String, String> mounts = new LinkedHashMap<>();
    DATA.forEach(path -> mounts.put(path, volume.name()));
    // Keeps the engine's default capabilities, because root creates folders and gives them to the
    // server's user.
    node =
        MemberContainerPlan.bare(NODE, images.reference(), nodeAddress, hosts)
            .withVolumes(mounts)
            .with(MemberContainerPlan.Privileges.NETWORK_ADMIN)
            .on(engine, network, id);
    node.container()
        .withCopyFileToContainer(MountableFile.forHostPath(configurations, 0755), FOLDER)
        .withCreateContainerCmdModifier(
            create -> create.withEntrypoint("tini", "--", "sleep", "infinity"));
    try {
      store.container().start();
      node.container().start();
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  /**
   * Starts an agent with a configuration, and stops it.
   *
   * @return the output of {@code play.py}, with the addresses as in the configuration files
   */
  String run(String agent, String configuration) {
    String prefix = network.subnet().container(NODE_HOST).replaceFirst("[0-9]+$", "");
    ExecAnswer answer =
        node.exec(
            "root",
            LIMIT,
            "python3",
            FOLDER + "/play.py",
            agent,
            FOLDER + "/" + configuration,
            prefix);
    if (!answer.ok()) {
      throw new AssertionError(agent + " with " + configuration + ": " + answer.describe());
    }
    return answer.output().replace(prefix, PREFIX_IN_FILES);
  }

  @Override
  public void close() {
    node.remove();
    store.remove();
    network.close();
    volume.remove();
  }
}
