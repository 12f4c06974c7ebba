package dev.ordeal.containers.compose;

import dev.ordeal.analysis.CoverageNotes;
import dev.ordeal.containers.application.ApplicationHost;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.faults.NetworkPlug;
import dev.ordeal.containers.inspection.Inspector;
import dev.ordeal.containers.runtime.AbstractContainerEnvironment;
import dev.ordeal.environment.HttpApplication;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Access;
import dev.ordeal.live.Logins;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.live.probes.AgentNames;
import dev.ordeal.live.probes.AgentTimesProbe;
import dev.ordeal.live.probes.ProxyProbe;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.SingleStatement;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a user's Compose project: the same services, images and configuration under a name of
 * Ordeal's own, as far as the allow-list permits, and behind a firewall.
 *
 * <p>Limits beyond those of {@link dev.ordeal.containers.ContainerEnvironment}: connections to
 * ports that the plan does not name, and to services that are no members, bypass the links; IPv6
 * addresses are dropped.
 */
public final class ComposeEnvironment extends AbstractContainerEnvironment<CopyContainers> {
  /** Users' agents often have long timeouts, and their images may initialize databases. */
  private static final Duration START_LIMIT = Duration.ofMinutes(5);

  private static final Duration INSPECTION_LIMIT = Duration.ofMinutes(1);
  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(2);

  private final ComposePlan compose;

  private @Nullable Inspector inspector;

  /** Set by the first start of the members. */
  private volatile @Nullable DiscoveredCopy discovered;

  /**
   * @param plan names a Compose file
   */
  public ComposeEnvironment(EnvironmentPlan plan, World world) {
    super(plan, world, START_LIMIT);
    this.compose = plan.compose().orElseThrow();
    if (compose.draft()) {
      throw new UnsupportedProject(
          "could not start `%s`: it is a draft; complete it with `ordeal adopt --start`"
              .formatted(plan.name()));
    }
  }

  @Override
  protected CopyContainers createContainerSet(ContainerEngine engine) {
    // Fails if the image is missing.
    engine.versions(plan.images().toxiproxy());
    // Compose allows fewer characters in a project's name than the engine in a container's.
    String name = plan.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]+", "-");
    return new CopyContainers(engine, plan, ContainerNames.unique(name), this::checkAbandoned);
  }

  /** Then checks that the environment file names every node. */
  @Override
  public void start() {
    super.start();
    new CopyDiscovery(plan, world, containers(), inspector())
        .checkNodes(
            new Wait(world, world.monotonic().plus(INSPECTION_LIMIT), this::checkAbandoned));
    // The helpers' processes would be in the services during the run.
    inspector().removeIdleHelpers();
  }

  @Override
  public List<String> notes() {
    return Stream.concat(
            super.notes().stream(), containers().untested().stream().map(CoverageNotes::notTested))
        .toList();
  }

  private synchronized Inspector inspector() {
    if (inspector == null) {
      inspector =
          new Inspector(ContainerEngine.connect(), containers().id(), plan.images().toxiproxy());
    }
    return inspector;
  }

  @Override
  protected void startInfrastructure() {
    containers().startFoundation(START_LIMIT);
  }

  @Override
  protected void createMembers() {
    containers().redirect();
    containers().createMembers();
  }

  @Override
  protected void startMembers(Wait wait, boolean recycled) {
    containers().startMembers(wait.deadline().since(world.monotonic()));
    if (!recycled) {
      discovered = discover(wait);
    }
  }

  private DiscoveredCopy discover(Wait wait) {
    var discovery = new CopyDiscovery(plan, world, containers(), inspector());
    discovery.awaitServer(wait);
    // A route may open only when the replicas are there.
    TaskGroup tasks = world.group("discovery");
    try {
      discovery.logins().superuser().ifPresent(login -> requestCheckpoints(tasks, login));
      return discovery.awaitRoute(wait);
    } finally {
      tasks.kill();
    }
  }

  @Override
  protected void clearMembers() {
    containers().removeMembers();
  }

  @Override
  protected void assistStart(TaskGroup tasks) {
    discovered().logins().superuser().ifPresent(login -> requestCheckpoints(tasks, login));
  }

  /** A base backup waits minutes for a spread checkpoint, unless a fast one is requested. */
  private void requestCheckpoints(TaskGroup tasks, Login superuser) {
    tasks.spawn(
        "checkpoint",
        () -> {
          while (true) {
            for (NodeName node : plan.nodes()) {
              tryQuery(node, superuser, "select pg_is_in_recovery()")
                  .filter("f"::equals)
                  .ifPresent(_ -> tryQuery(node, superuser, "checkpoint"));
            }
            world.sleep(CHECKPOINT_INTERVAL);
          }
        });
  }

  /**
   * Restarts the proxies. After a power loss they may keep sessions with the dead server until
   * their timeouts expire, and reach their connection limit after a few such trials.
   */
  @Override
  public void endSessions() {
    clients().faults().healAll();
    for (NodeName name : plan.route().members()) {
      MemberContainer proxy = containers().member(name);
      proxy.kill();
      proxy.start();
    }
  }

  @Override
  protected ApplicationHost host(HttpApplication.Container container) {
    if (container instanceof HttpApplication.Service service) {
      return containers().application(service.name());
    }
    throw new UnsupportedProject(
        "a Compose environment runs only its own services; add the application to the project, and"
            + " name its `service`");
  }

  @Override
  protected Logins readLogins() {
    return discovered().logins();
  }

  private DiscoveredCopy discovered() {
    DiscoveredCopy known = discovered;
    if (known == null) {
      throw new IllegalStateException("the environment is not running");
    }
    return known;
  }

  /** None while the copy is starting. */
  @Override
  protected List<Access.Login> users() {
    if (discovered == null) {
      return List.of();
    }
    ComposePlan.Logins given = compose.logins();
    Logins logins = discovered().logins();
    List<Access.Login> users = new ArrayList<>();
    users.add(new Access.Login(logins.workload().user(), "PostgreSQL", source(given.workload())));
    logins
        .superuser()
        .ifPresent(each ->
            users.add(
                new Access.Login(each.user(), "PostgreSQL, superuser", source(given.superuser()))));
    logins
        .restApi()
        .ifPresent(each ->
            users.add(
                new Access.Login(each.user(), "REST API, for changes", source(given.restApi()))));
    return users;
  }

  private static String source(Optional<?> given) {
    return given.isPresent() ? "of the environment file" : "of your project";
  }

  @Override
  protected Optional<String> keyPrefix() {
    return discovered().keyPrefix().filter(_ -> !plan.store().members().isEmpty());
  }

  @Override
  protected Map<NodeName, ProxyProbe> proxyProbes() {
    return discovered().proxies();
  }

  @Override
  protected Duration routeCheckTime() {
    return discovered().checkTime().orElseGet(super::routeCheckTime);
  }

  /** Queries the agents' times again, since a scenario may have changed them. */
  @Override
  public EffectiveSettings settings() {
    DiscoveredCopy known = discovered();
    return new EffectiveSettings(
        plan.nodes().stream()
            .flatMap(node ->
                HttpService.of(plan, containers().addresses(), node, ServicePorts.REST).stream())
            .flatMap(api -> new AgentTimesProbe(api, known.runsPatroni()).read(CALL_LIMIT).stream())
            .findFirst(),
        known.checks());
  }

  @Override
  protected SharedProcesses processes(NodeName node) {
    return containers().processes(node);
  }

  @Override
  protected NetworkPlug plug(NodeName member) {
    return containers().plug(member);
  }

  @Override
  protected String volumeFolder(NodeName node) {
    Login superuser =
        clients()
            .logins()
            .superuser()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "cannot find the data directory without a superuser login; add one to the"
                        + " environment file"));
    try {
      String folder = query(node, superuser, "show data_directory").orElseThrow();
      return containers()
          .volumeFolder(node, Path.of(folder))
          .orElseThrow(() ->
              new IllegalArgumentException(
                  "data directory %s of %s is not on a volume; mount one there in the Compose file"
                      .formatted(folder, node)));
    } catch (SQLException e) {
      throw new IllegalArgumentException(
          "could not query the data directory of %s: %s".formatted(node, e.getMessage()), e);
    }
  }

  /** Those in the images' labels, or else those that a server and an agent report. */
  @Override
  public SortedMap<String, String> versions() {
    ContainerEngine engine = ContainerEngine.connect();
    SortedMap<String, String> versions = new TreeMap<>(engine.versions(plan.images().toxiproxy()));
    containers().images().forEach(image -> versions.putAll(engine.versions(image)));
    NodeName node = plan.nodes().getFirst();
    new AgentNames(plan, containers().addresses())
        .version(node)
        .ifPresent(version -> versions.putIfAbsent("patroni", version));
    tryQuery(node, readLogins().workload(), "show server_version")
        .ifPresent(version -> versions.putIfAbsent("postgresql", version));
    return versions;
  }

  private Optional<String> query(NodeName node, Login login, String sql) throws SQLException {
    return SingleStatement.execute(
        containers().addresses().of(node, ServicePorts.POSTGRESQL), login, sql, CALL_LIMIT);
  }

  /** Empty also if the server is not available. */
  private Optional<String> tryQuery(NodeName node, Login login, String sql) {
    try {
      return query(node, login, sql);
    } catch (SQLException e) {
      return Optional.empty();
    }
  }

  @Override
  protected void writeLogs(Path folder, Instant since) {
    containers().collectLogs(since, folder);
  }

  @Override
  public void collectStates(Path folder) {
    Parallel.forEach(plan.nodes(), node -> processes(node).writeStates(folder));
  }
}
