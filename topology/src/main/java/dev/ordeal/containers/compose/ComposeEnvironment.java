package dev.ordeal.containers.compose;

import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.Parallel;
import dev.ordeal.containers.engine.ProcessStates;
import dev.ordeal.containers.faults.NetworkPlug;
import dev.ordeal.containers.probes.AgentNames;
import dev.ordeal.containers.probes.ContainerProbes;
import dev.ordeal.containers.runtime.AbstractContainerEnvironment;
import dev.ordeal.containers.runtime.Logins;
import dev.ordeal.containers.sessions.JdbcConnector.Login;
import dev.ordeal.containers.sessions.SingleStatement;
import dev.ordeal.containers.sessions.WorkloadTables;
import dev.ordeal.environment.Access;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.ComposePlan.DatabaseLogin;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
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
import java.util.function.Function;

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

  private static final Duration CHECKPOINT_INTERVAL = Duration.ofSeconds(2);

  /** The workload's tables get a schema of their own; TLS is used if the server requires it. */
  private static final Map<String, String> CONNECTIONS =
      Map.of(WorkloadTables.SCHEMA, "ordeal", "sslmode", "allow");

  private final ComposePlan compose;

  /**
   * @param plan names a Compose file
   */
  public ComposeEnvironment(EnvironmentPlan plan, World world) {
    super(plan, world, START_LIMIT);
    this.compose = plan.compose().orElseThrow();
  }

  @Override
  protected CopyContainers createContainerSet(ContainerEngine engine) {
    // Fails if the image is missing.
    engine.versions(plan.images().toxiproxy());
    // Compose allows fewer characters in a project's name than the engine in a container's.
    String name = plan.name().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]+", "-");
    return new CopyContainers(engine, plan, ContainerNames.unique(name), this::checkAbandoned);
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
  }

  @Override
  protected void clearMembers() {
    containers().removeMembers();
  }

  /** A base backup waits minutes for a spread checkpoint, unless a fast one is requested. */
  @Override
  protected void assistStart(TaskGroup tasks) {
    ContainerProbes probes = clients().probes();
    clients()
        .logins()
        .superuser()
        .ifPresent(superuser ->
            tasks.spawn(
                "checkpoint",
                () -> {
                  while (true) {
                    plan.nodes().stream()
                        .filter(node ->
                            probes
                                .server(node, CHECKPOINT_INTERVAL)
                                .role()
                                .equals(Optional.of(Role.PRIMARY)))
                        .forEach(node -> tryQuery(node, superuser, "checkpoint"));
                    world.sleep(CHECKPOINT_INTERVAL);
                  }
                }));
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
  protected Logins readLogins() {
    DatabaseLogin clients = compose.logins().clients();
    Function<DatabaseLogin, Login> login =
        each -> new Login(clients.database(), each.user(), each.password(), CONNECTIONS);
    Login workload = login.apply(clients);
    Optional<Login> superuser = compose.logins().superuser().map(login);
    return new Logins(workload, superuser.orElse(workload), superuser, compose.logins().restApi());
  }

  @Override
  protected List<Access.Login> users() {
    String stored = "of the environment file";
    ComposePlan.Logins logins = compose.logins();
    List<Access.Login> users = new ArrayList<>();
    users.add(new Access.Login(logins.clients().user(), "PostgreSQL", stored));
    logins
        .superuser()
        .ifPresent(
            each -> users.add(new Access.Login(each.user(), "PostgreSQL, superuser", stored)));
    logins
        .restApi()
        .ifPresent(
            each -> users.add(new Access.Login(each.user(), "REST API, for changes", stored)));
    return users;
  }

  @Override
  protected Optional<String> keyPrefix() {
    return compose.keyPrefix().filter(_ -> !plan.store().members().isEmpty());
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
    Parallel.forEach(
        plan.nodes(), node -> ProcessStates.write(node, processes(node).helper(), folder));
  }
}
