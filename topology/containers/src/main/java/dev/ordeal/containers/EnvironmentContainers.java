package dev.ordeal.containers;

import com.google.common.base.Throwables;
import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.containers.configuration.CertificateFiles;
import dev.ordeal.containers.configuration.HaproxyConfiguration;
import dev.ordeal.containers.configuration.Home;
import dev.ordeal.containers.configuration.ImportedHaproxyConfiguration;
import dev.ordeal.containers.configuration.PatroniConfiguration;
import dev.ordeal.containers.configuration.PoolerConfiguration;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.engine.MemberContainerPlan.Privileges;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.containers.runtime.ContainerSet;
import dev.ordeal.containers.store.StoreLaunch;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.environment.plan.PoolerPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Scalars;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.testcontainers.containers.ContainerLaunchException;

/** The containers of one environment with their network and volumes. */
public final class EnvironmentContainers implements ContainerSet {
  private static final NodeName TOXIPROXY = new NodeName("toxiproxy");
  private static final int TOOLS_HOST = 6;

  private final OwnNetwork network;
  private final AddressPlan addresses;
  private final MemberVolumes volumes;
  private final Optional<DataCache> data;
  private final Map<NodeName, MemberContainer> members =
      Collections.synchronizedMap(new LinkedHashMap<>());
  private final MemberContainer toxiproxy;
  private final Optional<Secrets> secrets;
  private final Optional<CertificateFiles> certificates;
  private final StoreLaunch store;
  private final Keepalived keepalived;
  private final World world;
  private final EnvironmentPlan plan;

  private volatile boolean hasExporters;
  private final Map<NodeName, String> updatedImages = new ConcurrentHashMap<>();

  /** The stopped containers that nodes had before an update, which are kept for their logs. */
  private final List<MemberContainer> replaced = new CopyOnWriteArrayList<>();

  /** Creates the network and the volumes; the containers are created when they start. */
  EnvironmentContainers(
      ContainerEngine engine,
      World world,
      EnvironmentPlan plan,
      Optional<Secrets> secrets,
      String id) {
    data = plan.storage().data().map(source -> new DataCache(engine, plan, source, id));
    this.world = world;
    this.plan = plan;
    this.secrets = secrets;
    certificates = secrets.map(each -> new CertificateFiles(each, plan.nodes()));
    Map<String, String> labels = ContainerEngine.labels(id);
    network = OwnNetwork.create(engine, id, labels);
    addresses =
        new AddressPlan(network.subnet(), plan, secrets.map(each -> each.harness().context()));
    try {
      volumes = new MemberVolumes(engine, world, plan, id);
    } catch (RuntimeException e) {
      network.close();
      throw e;
    }
    toxiproxy = toxiproxyPlan(plan.images()).on(engine, network, id);
    store = storeLaunch(plan, secrets);
    keepalived = new Keepalived(engine, plan, network, addresses);
    for (NodeName member : plan.store().members()) {
      members.put(
          member,
          store
              .member(
                  bare(member, new MemberImages(plan).store())
                      .withVolumes(volumes.mountsOf(member)))
              .on(engine, network, id));
    }
    for (ProxyPlan proxy : plan.route().proxies()) {
      members.put(proxy.name(), proxyPlan(plan, proxy).on(engine, network, id));
    }
    plan.frontPooler()
        .ifPresent(
            pooler -> members.put(PoolerPlan.MEMBER, poolerPlan(pooler).on(engine, network, id)));
    for (NodeName node : plan.nodes()) {
      members.put(node, store.node(nodePlan(plan, node, id)).on(engine, network, id));
      member(node).delayKills(world, "postgres");
    }
    members.forEach((name, member) -> volumes.disk(name).ifPresent(member::useDisk));
  }

  private MemberContainerPlan toxiproxyPlan(Images images) {
    return MemberContainerPlan.bare(TOXIPROXY, images.toxiproxy(), addresses.toxiproxy(), Map.of())
        .withVariables(Map.of("ORDEAL_LINK_RANGE", addresses.subnet().linkRange()))
        // Go wakes its idle threads for every packet, which takes CPU time from the nodes.
        .withVariables(
            Map.of("GOMAXPROCS", "" + Math.max(1, Runtime.getRuntime().availableProcessors() / 2)))
        .withVolumes(volumes.keepingMounts())
        .with(Privileges.NETWORK_ADMIN);
  }

  @Override
  public void syncDisks() {
    volumes.sync();
  }

  MemberVolumes volumes() {
    return volumes;
  }

  Optional<DataCache> data() {
    return data;
  }

  static StoreLaunch storeLaunch(EnvironmentPlan plan, Optional<Secrets> secrets) {
    Images images =
        plan.images().with(plan.store().kind().product(), new MemberImages(plan).store());
    return StoreLaunches.of(plan.store(), plan.nodes(), images, secrets);
  }

  /** A member with its addresses, and its certificates if it needs any. */
  private MemberContainerPlan bare(NodeName member, String image) {
    var plain =
        MemberContainerPlan.bare(member, image, addresses.of(member), addresses.hostsOf(member));
    return certificates.map(each -> each.addedTo(plain, addresses)).orElse(plain);
  }

  private MemberContainerPlan proxyPlan(EnvironmentPlan plan, ProxyPlan proxy) {
    String configuration =
        ImportedHaproxyConfiguration.of(plan, proxy)
            .map(ImportedHaproxyConfiguration::text)
            .orElseGet(() ->
                HaproxyConfiguration.of(
                    Home.haproxyTemplate(), plan, proxy, addresses.toxiproxy()));
    MemberContainerPlan usual =
        bare(proxy.name(), plan.images().haproxy())
            .withFile("/etc/haproxy/haproxy.cfg", configuration);
    // Only root may enter a chroot; HAProxy changes its user afterwards.
    return proxy.options().isolated() ? usual.with(Privileges.ISOLATED).withUser("root") : usual;
  }

  private MemberContainerPlan poolerPlan(PoolerPlan pooler) {
    return bare(PoolerPlan.MEMBER, new MemberImages(plan).tools())
        .withFile(
            PoolerConfiguration.FILE,
            PoolerConfiguration.inFrontOf(plan.proxyNames().getFirst(), pooler))
        .withCommand(List.of(MemberContainerPlan.INIT, "--", "start-pooler", "--foreground"));
  }

  /** Those that the scripts for the archive need. */
  static Map<String, String> archiveVariables(EnvironmentPlan plan) {
    return plan.usesPgBackRest() ? Map.of("ORDEAL_ARCHIVE", "pgbackrest") : Map.of();
  }

  /** A further container, with a certificate that the members accept if they demand one. */
  MemberContainerPlan withClientCertificate(MemberContainerPlan further) {
    return secrets
        .map(each ->
            further.withFile(
                Secrets.MEMBER_FILE,
                each.issue(plan.nodes().getFirst(), addresses, Optional.empty()).bundle()))
        .orElse(further);
  }

  /**
   * Starts a stopped node in a new container of {@code image}, with the same address and volumes.
   */
  void replace(NodeName node, String image) {
    ContainerEngine engine = ContainerEngine.connect();
    MemberContainer old = member(node);
    var formerName = new NodeName("before-" + (replaced.size() + 1) + "-" + node);
    old.leave();
    engine.client().renameContainerCmd(old.id()).withName(id() + "-" + formerName).exec();
    replaced.add(MemberContainer.existing(engine, network, formerName, old.id()));
    MemberContainer fresh =
        store.node(nodePlan(plan, node, id()).withImage(image)).on(engine, network, id());
    fresh.delayKills(world, "postgres");
    volumes.disk(node).ifPresent(fresh::useDisk);
    members.put(node, fresh);
    updatedImages.put(node, image);
    try {
      fresh.container().start();
    } catch (ContainerLaunchException e) {
      throw new EnvironmentFailed(
          "could not start " + image + ": " + Throwables.getRootCause(e).getMessage(), e);
    }
    if (hasExporters) {
      startExporter(node);
    }
  }

  /** Starts postgres_exporter on every node, and again in each of their later containers. */
  void startExporters() {
    hasExporters = true;
    plan.nodes().forEach(this::startExporter);
  }

  private void startExporter(NodeName node) {
    member(node)
        .execDetached(
            "postgres",
            "start-exporter",
            plan.security().tls().isPresent() ? "require" : "disable");
  }

  /** Empty while the node has its first container. */
  Optional<String> updatedImage(NodeName node) {
    return Optional.ofNullable(updatedImages.get(node));
  }

  boolean hasReplacedNodes() {
    return !replaced.isEmpty();
  }

  private MemberContainerPlan nodePlan(EnvironmentPlan plan, NodeName node, String id) {
    Map<String, String> environment = new LinkedHashMap<>();
    environment.put(
        "PATRONI_CONFIGURATION",
        PatroniConfiguration.of(
            plan, node, addresses.subnet(), secrets.map(store::agentLogin).orElse(Map.of())));
    long hash =
        UUID.nameUUIDFromBytes(id.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
    // SQL shows it as a signed number, and pg_controldata as an unsigned one. Like those of
    // initdb, it has 19 digits.
    environment.put("ORDEAL_SYSTEM_IDENTIFIER", Long.toString((hash >>> 2) | (1L << 62)));
    environment.putAll(archiveVariables(plan));
    if (plan.skewableClocks()) {
      environment.put("ORDEAL_SKEWABLE", "1");
    }
    if (!plan.agent().later().isEmpty()) {
      environment.put("ORDEAL_AGENT", Scalars.word(plan.agent().kindOf(node)));
    }
    Map<String, String> mounts = volumes.mountsOf(node);
    data.ifPresent(cache -> mounts.put(DataCache.FOLDER, cache.volume() + ":ro"));
    MemberContainerPlan usual =
        bare(node, new MemberImages(plan).node(plan.agent().imageOf(node)))
            .withVariables(environment)
            .withCommand(plan.storage().hasChecksums() ? List.of() : NoChecksums.NODE_COMMAND)
            .withVolumes(mounts);
    return plan.nodePooler()
        .map(pooler ->
            usual.withFile(
                PoolerConfiguration.FILE, PoolerConfiguration.of(pooler, plan.security())))
        .orElse(usual);
  }

  @Override
  public Optional<Secrets> secrets() {
    return secrets;
  }

  @Override
  public Map<String, String> storeClientVariables() {
    return secrets.map(store::clientVariables).orElse(Map.of());
  }

  @Override
  public String id() {
    return network.name();
  }

  /** Starts a further container in the network. */
  MemberContainer start(ContainerEngine engine, MemberContainerPlan further) {
    MemberContainer container = further.on(engine, network, id());
    members.put(further.name(), container);
    container.container().start();
    return container;
  }

  /** Starts a container with the programs of the nodes, in which nothing runs yet. */
  MemberContainer startTools(EnvironmentPlan plan, NodeName name, Map<String, String> mounts) {
    return start(
        ContainerEngine.connect(),
        MemberContainerPlan.bare(
                name,
                new MemberImages(plan).tools(),
                addresses.subnet().container(TOOLS_HOST),
                Map.of())
            .withCommand(List.of("tini", "--", "sleep", "infinity"))
            .withVolumes(mounts)
            .with(Privileges.APPLICATION));
  }

  /** Removes a container of {@link #start}. */
  void remove(NodeName further) {
    Optional.ofNullable(members.remove(further)).ifPresent(MemberContainer::remove);
  }

  /** The network's ID in the engine. */
  String network() {
    return network.getId();
  }

  @Override
  public AddressPlan addresses() {
    return addresses;
  }

  @Override
  public MemberContainer toxiproxy() {
    return toxiproxy;
  }

  @Override
  public MemberContainer member(NodeName name) {
    MemberContainer container = members.get(name);
    if (container == null) {
      throw new IllegalArgumentException("no member '" + name + "' in this environment");
    }
    return container;
  }

  @Override
  public MemberContainer enterNetwork(NodeName member) {
    return keepalived.startBeside(member(member));
  }

  /** All containers but Toxiproxy's. */
  List<MemberContainer> members() {
    return List.copyOf(members.values());
  }

  List<MemberContainer> all() {
    List<MemberContainer> all = new ArrayList<>(members.values());
    all.addAll(keepalived.containers());
    all.addAll(replaced);
    all.add(toxiproxy);
    return all;
  }

  /**
   * Removes containers, volumes and network; the containers in parallel, as far as their network
   * allows.
   */
  @Override
  public void remove() {
    try {
      volumes.releaseDisks();
    } finally {
      Parallel.forEach(all(), MemberContainer::remove);
      volumes.remove();
      data.ifPresent(DataCache::removeUnlessKept);
      network.close();
    }
  }
}
