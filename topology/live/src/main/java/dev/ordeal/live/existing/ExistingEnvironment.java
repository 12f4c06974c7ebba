package dev.ordeal.live.existing;

import dev.ordeal.environment.AlertSource;
import dev.ordeal.environment.Command;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.LinkList;
import dev.ordeal.environment.running.Access;
import dev.ordeal.environment.running.Alerts;
import dev.ordeal.environment.running.Backups;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Faults;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.live.LiveStores;
import dev.ordeal.live.alerts.PrometheusApi;
import dev.ordeal.live.application.SqlCommand;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.operations.PatroniManager;
import dev.ordeal.live.probes.AgentNames;
import dev.ordeal.live.probes.LiveProbes;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.JdbcSessions;
import dev.ordeal.live.sessions.UrlRoute;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that already runs. Its start only checks it and creates Ordeal's tables; its end
 * removes them.
 */
public final class ExistingEnvironment implements Environment {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(2);

  private final EnvironmentPlan plan;
  private final World world;
  private final Optional<DrillActions> drill;
  private final TableRecord record;
  private final MemberAddresses addresses;
  private final OwnTables tables;
  private final UrlRoute reads;
  private final AgentNames names;
  private final Optional<Location> location;
  private final SortedMap<String, String> versions = new TreeMap<>();
  private final Deque<Runnable> closers = new ConcurrentLinkedDeque<>();
  private volatile @Nullable Started started;
  private final List<String> findings = new ArrayList<>();
  private OwnTables.@Nullable Place place;

  private Optional<LiveProbes> located = Optional.empty();
  private volatile boolean abandoned;
  private volatile Optional<String> leftover = Optional.empty();

  private record Started(ClusterHealth health, Sessions sessions, Optional<DrillFaults> faults) {}

  /**
   * Of a cluster whose members are located by the caller.
   *
   * @param writes with the prefix of the tables
   * @param drill empty for an observation
   */
  public static ExistingEnvironment located(
      EnvironmentPlan plan,
      World world,
      Location location,
      UrlRoute writes,
      TableRecord record,
      Optional<DrillActions> drill) {
    var cluster =
        new ExistingPlan(
            Optional.empty(),
            location.systemIdentifier(),
            writes.url(),
            location.reads(),
            location.members(),
            List.of(),
            Optional.empty());
    return new ExistingEnvironment(
        plan, world, cluster, writes, record, drill, Optional.of(location));
  }

  /**
   * @param members as they are now; see {@link #move}
   * @param loginHint what to check if the route refuses a connection
   */
  public record Location(
      Optional<String> systemIdentifier,
      Optional<DatabaseUrl> reads,
      SortedMap<String, MemberEndpoints> members,
      String loginHint) {}

  ExistingEnvironment(
      EnvironmentPlan plan,
      World world,
      ExistingPlan cluster,
      UrlRoute writes,
      TableRecord record,
      Optional<DrillActions> drill,
      Optional<Location> location) {
    this.location = location;
    this.plan = plan;
    this.world = world;
    this.record = record;
    this.drill = drill;
    addresses = new MemberAddresses(cluster, LinkList.of(plan), location.isPresent());
    tables = new OwnTables(writes);
    reads = cluster.reads().map(writes::at).orElse(writes);
    names = new AgentNames(plan, addresses);
  }

  /**
   * @param writes that of the plan, with any password
   */
  public static ExistingEnvironment observed(
      EnvironmentPlan plan, World world, DatabaseUrl writes) {
    var route = new UrlRoute(writes, OwnTables.newPrefix(false));
    return new ExistingEnvironment(
        plan,
        world,
        (ExistingPlan) plan.kind(),
        route,
        new ObservedTables(route.url()),
        Optional.empty(),
        Optional.empty());
  }

  /** Looks for a member at another address from now on. */
  public synchronized void move(NodeName node, MemberEndpoints now) {
    if (!addresses.member(node).equals(now)) {
      addresses.moved().put(node, now);
      located.ifPresent(probes -> probes.locate(node));
    }
  }

  @Override
  public EnvironmentPlan plan() {
    return plan;
  }

  @Override
  public void start() {
    UrlRoute route = tables.route();
    List<String> server;
    try {
      server =
          route.column(
              LIMIT,
              "select current_database()",
              "select coalesce(current_schema(), '')",
              "show server_version");
    } catch (SQLException e) {
      throw new UnsupportedProject(
          "could not connect to %s: %s; %s"
              .formatted(
                  route,
                  OwnTables.reason(e),
                  location.map(Location::loginHint).orElseGet(() -> LoginAdvice.of(e))));
    }
    versions.put("postgresql", server.getLast());
    // A pooler may know the database under another name.
    Login direct = route.direct(server.getFirst());
    List<NodeName> nodes = addresses.plan().members().isEmpty() ? List.of() : plan.nodes();
    var health =
        new ClusterHealth(
            plan,
            addresses,
            route,
            direct,
            nodes.isEmpty() ? new RouteProbes(world, tables) : liveProbes(direct));
    var agents =
        new PatroniManager(
            world,
            plan,
            addresses,
            () -> probes().cluster(LIMIT).leader(),
            PatroniManager.Replacement.NONE,
            names::of,
            PatroniApi.login());
    closers.push(agents::close);
    started =
        new Started(
            health,
            JdbcSessions.atUrls(route, reads, nodes, addresses, direct),
            drill.map(each -> new DrillFaults(world, each, health, each.operations(agents))));
    if (drill.isPresent()) {
      awaitHealth(drill.get().patience());
    } else if (!nodes.isEmpty()) {
      health
          .identify()
          .ifPresent(reason -> {
            throw new UnsupportedProject(reason + "; check its address");
          });
    }
    if (probes() instanceof LiveProbes live) {
      live.chooseSensors();
      nodes.forEach(names::of);
      identifyAgents(nodes);
    }
    place = tables.place(server.get(1));
    closers.push(this::cleanUp);
    createTables(false);
  }

  private synchronized LiveProbes liveProbes(Login direct) {
    StoreProbes noMembers = LiveStores.of(plan.store().kind()).probes(plan, addresses);
    var probes =
        new LiveProbes(
            world,
            plan,
            addresses,
            noMembers,
            Optional.empty(),
            names,
            direct,
            Map.of(),
            _ -> Optional.empty());
    closers.push(noMembers::close);
    closers.push(probes::close);
    located = Optional.of(probes);
    if (location.isEmpty()) {
      followPatroni(probes);
    }
    return probes;
  }

  private void followPatroni(LiveProbes probes) {
    TaskGroup following = world.group("addresses");
    closers.push(following::kill);
    following.spawn(
        "follow",
        () -> {
          while (true) {
            addresses.follow(plan.nodes()).forEach(probes::locate);
            world.sleep(Duration.ofSeconds(1));
          }
        });
  }

  private void awaitHealth(Duration limit) {
    Supplier<Optional<String>> check =
        () -> drill.orElseThrow().obstacle(started().health::obstacle);
    Moment deadline = world.monotonic().plus(limit);
    try (var waiting = Waiting.begin(world, "the cluster to be healthy")) {
      for (var obstacle = check.get(); obstacle.isPresent(); obstacle = check.get()) {
        if (abandoned || world.monotonic().isAfter(deadline)) {
          throw new UnsupportedProject(started().health.refusal(obstacle.get()));
        }
        waiting.detail(obstacle.get());
        world.sleep(Duration.ofSeconds(1));
      }
    }
  }

  private void createTables(boolean again) {
    try {
      record.add(
          UndoJournal.Entry.ofTables(tables.prefix(), Objects.requireNonNull(place)),
          findings::add);
      tables.create(again, probes() instanceof LiveProbes);
    } catch (IOException e) {
      throw new UncheckedIOException("could not record the undo", e);
    } catch (SQLException e) {
      throw new UnsupportedProject(
          "could not create and use Ordeal's tables at %s: %s"
              .formatted(tables.route(), OwnTables.reason(e)));
    }
  }

  @Override
  public void recycle() {
    if (probes() instanceof LiveProbes live) {
      live.endWatches();
    }
    awaitHealth(RECOVERY_LIMIT);
    createTables(true);
  }

  @Override
  public void abandonStart() {
    abandoned = true;
  }

  @Override
  public List<String> notes() {
    List<String> notes =
        new ArrayList<>(List.of("Ordeal's tables are named " + tables.prefix() + "*"));
    notes.addAll(findings);
    if (probes() instanceof LiveProbes live) {
      notes.add(
          addresses.plan().members().entrySet().stream()
              .map(member -> member.getKey() + " is " + member.getValue().postgresql())
              .collect(Collectors.joining(", ")));
      notes.addAll(live.notes());
    }
    return notes;
  }

  @Override
  public List<NotedFact> limitations() {
    return probes() instanceof LiveProbes
        ? List.of()
        : List.of(
            new NotedFact.NotObservable(
                SafetyFact.TWO_PRIMARIES, "the nodes are not known; add --node or --patroni"),
            new NotedFact.NotTested("the routing"));
  }

  @Override
  public Faults faults() {
    return fault ->
        started()
            .faults
            .orElseThrow(() -> new FaultUnavailable("this cluster is only observed"))
            .apply(fault);
  }

  @Override
  public Operations operations() {
    return started()
        .faults
        .<Operations>map(faults -> faults)
        .orElse((_, _) -> new Operations.Answer.OfCommand(false, "this cluster is only observed"));
  }

  @Override
  public Sessions sessions() {
    return started().sessions;
  }

  @Override
  public Probes probes() {
    return started().health.probes();
  }

  private Started started() {
    return Objects.requireNonNull(started, "the environment has not started");
  }

  /**
   * For the engine's own queries of settings; the language refuses {@code sql} and {@code exec}.
   */
  @Override
  public Command.Running start(Command command, NodeName member, Map<String, String> variables) {
    return new SqlCommand(
        addresses.of(member, ServicePorts.POSTGRESQL), started().health.direct(), command);
  }

  @Override
  public Backups backups() {
    return drill
        .flatMap(each -> each.backups(world, tables.route()))
        .orElseGet(Environment.super::backups);
  }

  @Override
  public Alerts watch(AlertSource source) {
    return PrometheusApi.connect((AlertSource.Existing) source);
  }

  @Override
  public List<Link> links() {
    return addresses.links();
  }

  @Override
  public Access access() {
    return new Access(plan.name(), List.of(), List.of());
  }

  @Override
  public List<String> secrets() {
    Stream<String> ofNodes =
        Stream.ofNullable(started)
            .flatMap(each ->
                addresses.plan().members().values().stream()
                    .map(member ->
                        tables
                            .route()
                            .password(
                                Endpoint.parse(member.postgresql()),
                                each.health.direct().database())));
    return Stream.of(
            JournaledDrill.secretVariables().stream(),
            Stream.ofNullable(System.getenv(PrometheusApi.VARIABLE)),
            tables.route().passwords().stream(),
            reads.passwords().stream(),
            ofNodes)
        .flatMap(each -> each)
        .toList();
  }

  @Override
  public SortedMap<String, String> versions() {
    return versions;
  }

  @Override
  public EffectiveSettings settings() {
    return new EffectiveSettings(
        restApis()
            .flatMap(api -> api.agent().flatMap(kind -> api.times(followsPatroni(kind))).stream())
            .findFirst(),
        Optional.empty());
  }

  private Stream<PatroniApi> restApis() {
    return addresses.plan().members().keySet().stream()
        .flatMap(name -> addresses.member(new NodeName(name)).restApi().stream())
        .map(PatroniApi::new);
  }

  /** The agent that answers decides, since the file may be out of date. */
  private boolean followsPatroni(AgentPlan.Kind running) {
    return plan.agent().kinds().size() > 1
        || (plan.agent().kind() != AgentPlan.Kind.OTHER && running == AgentPlan.Kind.PATRONI);
  }

  /** The reference agent reports the version of Patroni whose interface it has. */
  private void identifyAgents(List<NodeName> nodes) {
    for (NodeName node : nodes) {
      Optional<AgentPlan.Kind> running =
          addresses.member(node).restApi().flatMap(url -> new PatroniApi(url).agent());
      if (running.equals(Optional.of(AgentPlan.Kind.PATRONI))) {
        names.version(node).ifPresent(version -> versions.putIfAbsent("patroni", version));
      }
      AgentPlan.Kind described = plan.agent().kindOf(node);
      running
          .filter(kind -> kind != described && described != AgentPlan.Kind.OTHER)
          .ifPresent(kind ->
              findings.add(
                  "%s runs %s, unlike `agent` in the environment file; correct it, or run `ordeal adopt` again"
                      .formatted(
                          node,
                          kind == AgentPlan.Kind.PATRONI ? "Patroni" : "the reference agent")));
    }
  }

  /** The logs stay on the user's machines. */
  @Override
  public void collectLogs(Path folder) {}

  private void cleanUp() {
    try {
      leftover = record.cleanUp();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void close() {
    while (!closers.isEmpty()) {
      closers.pop().run();
    }
  }

  /** What the user has to remove after an observation; known after {@link #close}. */
  public Optional<String> leftover() {
    return leftover;
  }
}
