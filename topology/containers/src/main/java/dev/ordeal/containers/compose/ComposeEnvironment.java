package dev.ordeal.containers.compose;

import dev.ordeal.containers.application.ApplicationHost;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.faults.NetworkPlug;
import dev.ordeal.containers.runtime.AbstractContainerEnvironment;
import dev.ordeal.environment.HttpApplication;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Access;
import dev.ordeal.environment.running.NoDataVolume;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.live.Logins;
import dev.ordeal.live.discovery.DeclaredCluster;
import dev.ordeal.live.discovery.DiscoveredCopy;
import dev.ordeal.live.discovery.Survey;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.live.probes.AgentNames;
import dev.ordeal.live.probes.AgentTimesProbe;
import dev.ordeal.live.probes.ProxyProbe;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.SingleStatement;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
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

  private final ComposePlan compose;

  private @Nullable Discovery discovery;
  private volatile List<String> surveyNotes = List.of();
  private volatile List<String> surveyUntested = List.of();

  private record Discovery(RunningCopy copy, Survey survey, DeclaredCluster cluster) {}

  /** Set by the first start of the members. */
  private volatile @Nullable DiscoveredCopy discovered;

  /**
   * @param plan names a Compose file
   */
  public ComposeEnvironment(EnvironmentPlan plan, World world) {
    super(plan, world, START_LIMIT);
    this.compose = ComposePlan.of(plan);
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

  /** Then looks again, since a node that the environment file omits may have joined late. */
  @Override
  public void start() {
    super.start();
    confirm(within(START_LIMIT));
  }

  /** Patroni starts its server, but another agent may start long after it. */
  @Override
  public void prepareNextTrial() {
    super.prepareNextTrial();
    if (plan.agent().kind() == AgentPlan.Kind.OTHER) {
      confirm(within(START_LIMIT));
    }
  }

  private void confirm(Wait wait) {
    Discovery known = Objects.requireNonNull(discovery);
    surveyNotes = known.survey().confirm(known.cluster(), wait);
    surveyUntested = known.survey().untested();
    // The helpers' processes would be in the services during the run.
    known.copy().inspector.removeIdleHelpers();
  }

  @Override
  public List<String> notes() {
    return Stream.concat(super.notes().stream(), surveyNotes.stream()).toList();
  }

  @Override
  public List<NotedFact> limitations() {
    return Stream.concat(surveyUntested.stream(), containers().untested().stream())
        .<NotedFact>map(NotedFact.NotTested::new)
        .toList();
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
    if (recycled) {
      confirm(wait);
      return;
    }
    CopyAddresses addresses = containers().addresses();
    var copy = new RunningCopy(plan, containers());
    var survey = new Survey(copy, compose.logins(), world);
    discovery = new Discovery(copy, survey, new DeclaredCluster(plan, compose, addresses));
    discovered = survey.discover(discovery.cluster(), wait);
    discovered()
        .restTls()
        .forEach((node, tls) -> addresses.requireTls(node, ServicePorts.REST, tls.context()));
  }

  @Override
  protected void clearMembers() {
    containers().removeMembers();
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
    return containers().processes(node, () -> virtualAddress().takeFrom(node));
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
              new NoDataVolume(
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
