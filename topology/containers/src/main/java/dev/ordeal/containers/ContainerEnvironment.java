package dev.ordeal.containers;

import dev.ordeal.analysis.CoverageNotes;
import dev.ordeal.containers.application.ApplicationHost;
import dev.ordeal.containers.audit.ProcessAudit;
import dev.ordeal.containers.configuration.ImportedHaproxyConfiguration;
import dev.ordeal.containers.configuration.PatroniConfiguration;
import dev.ordeal.containers.engine.AgentUse;
import dev.ordeal.containers.engine.AgentUses;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.FileDescriptors;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.MemberContainerPlan;
import dev.ordeal.containers.engine.MemberReach;
import dev.ordeal.containers.engine.ProcessStates;
import dev.ordeal.containers.faults.NetworkPlug;
import dev.ordeal.containers.faults.NodeProcesses;
import dev.ordeal.containers.runtime.AbstractContainerEnvironment;
import dev.ordeal.environment.AlertSource;
import dev.ordeal.environment.BackgroundJob;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.HttpApplication;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.fault.DeleteKeys;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyOptions;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.environment.running.Access;
import dev.ordeal.environment.running.Alerts;
import dev.ordeal.environment.running.Backups;
import dev.ordeal.environment.running.Inspection;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.environment.steady.ObservedStart;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.live.Logins;
import dev.ordeal.live.application.ConnectionVariables;
import dev.ordeal.live.audit.AccessAudit;
import dev.ordeal.live.audit.ArchiveBackups;
import dev.ordeal.live.audit.FilterAudit;
import dev.ordeal.live.faults.Processes;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.probes.ProxyProbe;
import dev.ordeal.live.probes.RuntimeSocket;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.lifecycle.Startables;
import tools.jackson.databind.json.JsonMapper;

/**
 * An environment of containers on one engine, started through Testcontainers: one container for
 * each node, store member and proxy, and a Toxiproxy container that carries every link between
 * them.
 *
 * <p>Limits: all nodes share one kernel and one clock; there is no network but that of the links.
 */
public final class ContainerEnvironment
    extends AbstractContainerEnvironment<EnvironmentContainers> {
  /** The number of the application's address, below those of the members. */
  private static final int APPLICATION_HOST = 5;

  /** Its log is saved by its caller, as {@code application.log}. */
  private static final NodeName APPLICATION = new NodeName("ordeal-application");

  private static final Duration START_LIMIT = Duration.ofMinutes(3);
  private static final String STORE_NOT_WRITABLE =
      "timed out waiting for the store to accept writes; see the logs of its members";

  private final RestoreLogs restoreLogs = new RestoreLogs();
  private volatile Optional<String> data = Optional.empty();
  private volatile List<String> passwords = List.of();

  /** The first start of the store and the proxies, which overlaps with opening the links. */
  private CompletableFuture<Void> othersStarted = new CompletableFuture<>();

  public ContainerEnvironment(EnvironmentPlan plan, World world) {
    super(plan, world, startLimit(plan).plus(copyTime(plan)));
  }

  /** For full disks, at 50 MB/s. */
  private static Duration copyTime(EnvironmentPlan plan) {
    return Duration.ofSeconds(
        plan.offers(Capability.DATA) ? plan.diskMegabytes() / 50L * plan.nodes().size() : 0);
  }

  /** The checks of a user's proxy may be slow, and the start waits until they change no more. */
  private static Duration startLimit(EnvironmentPlan plan) {
    return ObservedStart.isNeeded(plan)
        ? START_LIMIT.plus(ObservedStart.routeCheckTime(plan).multipliedBy(2))
        : START_LIMIT;
  }

  @Override
  protected Map<NodeName, ProxyProbe> proxyProbes() {
    return OwnProxyProbes.of(plan, containers().addresses());
  }

  @Override
  public void start() {
    // Fails before anything is created if a user's file is not available.
    plan.route().proxies().forEach(proxy -> ImportedHaproxyConfiguration.of(plan, proxy));
    MemberReach.require(plan.images().toxiproxy());
    plan.route().proxies().stream()
        .map(proxy -> proxy.options().maximumConnections())
        .filter(connections -> connections > ProxyOptions.USUAL.maximumConnections())
        .findFirst()
        .ifPresent(connections ->
            FileDescriptors.requireInContainers(
                plan.images().haproxy(),
                connections,
                "the proxy's " + connections + " `maximum-connections`"));
    new MemberImages(plan).build();
    super.start();
  }

  @Override
  protected EnvironmentContainers createContainerSet(ContainerEngine engine) {
    // Fails if an image is missing.
    versions();
    Optional<Secrets> secrets =
        plan.security()
            .tls()
            .map(tls ->
                new Secrets(plan, tls, PatroniConfiguration.prefix(plan), world.wallClock()));
    return new EnvironmentContainers(
        engine, world, plan, secrets, ContainerNames.unique(plan.name()));
  }

  @Override
  protected void startInfrastructure() {
    MemberReach.confirm(containers().network(), plan.images().toxiproxy());
    data = containers().data().map(cache -> cache.fill(containers(), this::within));
    CompletableFuture<Void> toxiproxyStarted = starting(List.of(containers().toxiproxy()));
    othersStarted = starting(others());
    join(toxiproxyStarted);
  }

  @Override
  protected void createMembers() {
    join(othersStarted);
  }

  /**
   * Starts the nodes last: an agent that cannot reach the store waits five seconds before it
   * retries, and one that finds no dynamic configuration starts its server without it.
   */
  @Override
  protected void startMembers(Wait wait, boolean recycled) {
    if (recycled) {
      resetOthers(wait);
    } else {
      plan.route().proxies().forEach(proxy -> awaitImportedFile(proxy, wait));
      containers().secrets().ifPresent(store()::connectAs);
    }
    containers()
        .secrets()
        .ifPresent(secrets ->
            wait.until(
                () -> store().createAccounts(secrets, CALL_LIMIT),
                "timed out creating the store's accounts; see the logs of its members"));
    String key = PatroniConfiguration.prefix(plan) + "config";
    String value = JsonMapper.shared().writeValueAsString(PatroniConfiguration.dynamic(plan));
    wait.until(() -> store().put(key, value, CALL_LIMIT), STORE_NOT_WRITABLE);
    checkAbandoned();
    if (recycled) {
      Parallel.forEach(nodes(), MemberContainer::start);
      toxiproxyLinks().up(plan.members());
    } else {
      join(starting(nodes()));
    }
  }

  private void awaitImportedFile(ProxyPlan proxy, Wait wait) {
    var socket = new RuntimeSocket(containers().addresses().of(proxy.name()));
    ImportedHaproxyConfiguration.of(plan, proxy)
        .ifPresent(file ->
            ImportedProxyStart.await(containers().member(proxy.name()), socket, file, wait));
  }

  @Override
  protected void clearMembers() {
    toxiproxyLinks().down(plan.nodes());
    Parallel.forEach(
        nodes(),
        node -> {
          node.markFresh();
          node.kill();
        });
    if (plan.hasArchive()) {
      containers()
          .toxiproxy()
          .exec(
              "root",
              START_LIMIT,
              "find",
              volumeFolder(MemberVolumes.ARCHIVE),
              "-mindepth",
              "1",
              "-delete");
    }
  }

  /** Starts store members and proxies that are down, empties the store and resets the counters. */
  private void resetOthers(Wait wait) {
    restartOccupiedProxies();
    Parallel.forEach(others(), MemberContainer::start);
    for (String prefix : List.of(PatroniConfiguration.prefix(plan), "/ordeal/")) {
      wait.until(() -> store().deleteBelow(prefix, CALL_LIMIT).isPresent(), STORE_NOT_WRITABLE);
    }
    // A revocation whose answer was lost has not been healed.
    containers()
        .secrets()
        .map(Secrets::cluster)
        .filter(account -> !account.isUnlimited())
        .ifPresent(account ->
            wait.until(
                () ->
                    store()
                        .setWritable(
                            account,
                            account.prefix() + DeleteKeys.Keys.LEADER.path(),
                            true,
                            CALL_LIMIT),
                STORE_NOT_WRITABLE));
    for (NodeName proxy : plan.proxyNames()) {
      var socket = new RuntimeSocket(containers().addresses().of(proxy));
      wait.until(
          () -> socket.clearCounters(CALL_LIMIT),
          "timed out waiting for " + proxy + " to start; see its log");
    }
  }

  /**
   * HAProxy 3.0.11 keeps sessions that it has shut down while they were connecting. They would
   * count against {@code maxconn} in all later trials.
   *
   * @return whether a proxy was restarted
   */
  private boolean restartOccupiedProxies() {
    List<NodeName> occupied =
        plan.route().proxies().stream()
            .filter(proxy ->
                new RuntimeSocket(containers().addresses().of(proxy.name()))
                    .mayHaveClients(harmlessSessions(proxy), CALL_LIMIT))
            .map(ProxyPlan::name)
            .toList();
    for (NodeName proxy : occupied) {
      containers().member(proxy).kill();
      containers().member(proxy).start();
    }
    return !occupied.isEmpty();
  }

  /**
   * Such sessions belong to no server, so a few change nothing while all limits are far away. A
   * restart takes a second.
   */
  private static int harmlessSessions(ProxyPlan proxy) {
    return proxy.imported().isEmpty() && proxy.options().equals(ProxyOptions.USUAL)
        ? proxy.options().maximumConnections() / 100
        : 0;
  }

  /** The containers of the PostgreSQL nodes, in the order of the plan. */
  public List<MemberContainer> nodes() {
    return plan.nodes().stream().map(containers()::member).toList();
  }

  private List<MemberContainer> others() {
    return containers().members().stream()
        .filter(member -> !plan.nodes().contains(member.name()))
        .toList();
  }

  private CompletableFuture<Void> starting(List<MemberContainer> containers) {
    containers().volumes().requireAttached();
    return Startables.deepStart(
        containers.stream().<GenericContainer<?>>map(MemberContainer::container).toList());
  }

  private static void join(CompletableFuture<Void> started) {
    try {
      started.join();
    } catch (CompletionException e) {
      throw new EnvironmentFailed(
          "could not start a container: "
              + e.getCause()
              + "; run `ordeal doctor` to check the container engine",
          e);
    }
  }

  @Override
  public void prepareNextTrial() {
    super.prepareNextTrial();
    if (restartOccupiedProxies()) {
      virtualAddress().open();
      awaitSteady(startLimit(plan));
    }
    plan.proxyNames()
        .forEach(proxy ->
            new RuntimeSocket(containers().addresses().of(proxy)).clearCounters(CALL_LIMIT));
    Login superuser = clients().logins().superuser().orElseThrow();
    probes()
        .cluster(CALL_LIMIT)
        .leader()
        .ifPresent(leader -> {
          var wal = new OldWal(containers().addresses(), superuser);
          // A busy server has spare segments anyway, and a user may want to keep some.
          if (plan.offers(Capability.DATA) || plan.parameters().containsKey("wal_keep_size")) {
            wal.remove(leader, plan.nodes());
          } else {
            wal.removeAll(leader, plan.nodes());
          }
        });
  }

  @Override
  public void inspect(Inspection inspection, Recorder recorder) {
    Addresses addresses = containers().addresses();
    switch (inspection) {
      case Inspection.AccessControl _ ->
          containers()
              .secrets()
              .ifPresent(secrets ->
                  new AccessAudit(
                          plan,
                          addresses,
                          secrets,
                          PatroniConfiguration.prefix(plan),
                          clients().logins().workload())
                      .run(recorder));
      case Inspection.Filters filters ->
          new FilterAudit(plan, addresses).run(filters.connectionsPerClient(), recorder);
      case Inspection.ProxyProcesses _ ->
          plan.proxyNames()
              .forEach(proxy -> ProcessAudit.run(containers().member(proxy), recorder));
      case Inspection.ProxyCounters _,
          Inspection.Integrity _,
          Inspection.CpuLoad _,
          Inspection.Election _ ->
          super.inspect(inspection, recorder);
    }
  }

  @Override
  public void requireImages(List<Operation.UpdateNode> updates) {
    new MemberImages(plan).prepare(updates);
  }

  @Override
  public void require(HttpApplication application) {
    if (application.container() instanceof HttpApplication.Image image) {
      ContainerEngine engine = ContainerEngine.connect();
      try {
        engine.versions(image.name());
      } catch (EnvironmentFailed missing) {
        throw new UnsupportedProject(
            "could not find the application's image '%1$s'; run docker pull %1$s, or build it"
                .formatted(image.name()));
      }
    }
  }

  @Override
  protected ApplicationHost host(HttpApplication.Container container) {
    if (!(container instanceof HttpApplication.Image image)) {
      throw new UnsupportedProject(
          "only a Compose environment has services; name an `image` for the application");
    }
    ContainerEngine engine = ContainerEngine.connect();
    String address = containers().addresses().subnet().container(APPLICATION_HOST);
    NodeName name = APPLICATION;
    var declared =
        MemberContainerPlan.bare(name, image.name(), address, Map.of())
            .withCommand(image.command())
            .withVariables(ConnectionVariables.with(image.variables(), database().orElseThrow()))
            .with(MemberContainerPlan.Privileges.APPLICATION);
    try {
      MemberContainer started = containers().start(engine, declared);
      return new ApplicationHost(address, started, true, () -> containers().remove(name));
    } catch (RuntimeException e) {
      containers().remove(name);
      throw new UnsupportedProject(
          "could not start the application: %s; check its `image` and `command`"
              .formatted(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
    }
  }

  @Override
  public BackgroundJob.Running startBackground(List<BackgroundJob> jobs) {
    return BackgroundWork.start(plan, containers(), database().orElseThrow(), jobs);
  }

  @Override
  public Operations operations() {
    return new OwnOperations(world, this, toxiproxyLinks());
  }

  @Override
  public boolean isReusable() {
    return super.isReusable() && !containers().hasReplacedNodes();
  }

  @Override
  public Backups backups() {
    Login superuser = clients().logins().superuser().orElseThrow();
    return new ArchiveBackups(
        world,
        containers().addresses(),
        superuser,
        this::runOn,
        () -> RestoreContainer.start(plan, containers(), superuser, restoreLogs));
  }

  @Override
  public Alerts watch(AlertSource source) {
    return PrometheusContainer.start(
        world, plan, containers(), (AlertSource.Started) source, clients().logins());
  }

  @Override
  protected Logins readLogins() {
    Passwords read = Passwords.readFrom(nodes().getFirst());
    passwords = read.all();
    return read.logins(plan.security());
  }

  @Override
  public List<String> secrets() {
    return Stream.concat(super.secrets().stream(), passwords.stream()).toList();
  }

  @Override
  protected List<Access.Login> users() {
    return Passwords.USERS;
  }

  @Override
  protected Optional<String> keyPrefix() {
    return Optional.of(PatroniConfiguration.prefix(plan));
  }

  @Override
  protected Processes processes(NodeName node) {
    return new NodeProcesses(containers().member(node));
  }

  @Override
  protected NetworkPlug plug(NodeName member) {
    return NetworkPlug.ENDS_WITH_CONTAINER;
  }

  @Override
  protected String volumeFolder(NodeName node) {
    return MemberVolumes.folder(node);
  }

  @Override
  public SortedMap<String, String> versions() {
    SortedMap<String, String> versions = new MemberImages(plan).versions();
    data.ifPresent(text -> versions.put(CoverageNotes.DATA, text));
    if (plan.offers(Capability.BLOCK_STORAGE)) {
      versions.put(CoverageNotes.STORAGE, "ext4 on loop devices");
    }
    return versions;
  }

  @Override
  protected void writeLogs(Path folder, Instant since) {
    Parallel.forEach(
        created().stream().filter(container -> !container.name().equals(APPLICATION)).toList(),
        container -> container.saveLog(since, folder.resolve(container.name() + ".log")));
    restoreLogs.write(folder, since);
    // Otherwise the cluster would be blamed for disks that Ordeal has lost.
    containers().volumes().requireAttached();
  }

  @Override
  public void collectStates(Path folder) {
    Parallel.forEach(created(), container -> ProcessStates.write(container, folder));
  }

  private List<MemberContainer> created() {
    return containers().all().stream().filter(MemberContainer::wasCreated).toList();
  }

  /** Also those that are no members. */
  public List<MemberContainer> allContainers() {
    return containers().all();
  }

  /** What the agents' own processes use now, in the order of the nodes. */
  public List<AgentUse> agentUses() {
    return AgentUses.now(nodes());
  }
}
