package dev.ordeal.simulation;

import dev.ordeal.agent.policy.rules.HaPolicy;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.LinkList;
import dev.ordeal.environment.running.Access;
import dev.ordeal.environment.running.Baseline;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Faults;
import dev.ordeal.environment.running.Inspection;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.environment.steady.ObservedStart;
import dev.ordeal.environment.steady.SteadyStart;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.IntegrityChecked.Subject;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.delays.DelaysFile;
import dev.ordeal.simulation.ports.Decorator;
import dev.ordeal.simulation.ports.TurningPoint;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An environment in virtual time. Every node runs the real reference agent, whatever agent the plan
 * names; PostgreSQL, the store, HAProxy, guardian, network, disks and clocks are simulated. The
 * class comments list what is not simulated ({@code SimulatedServer}, each {@code SimulatedStore},
 * {@code SimulatedProxy}, {@code Network}, {@code SimulatedPostgres}).
 *
 * <p>Nodes start with empty disks: one creates the cluster, the others copy it. Faults, sessions,
 * probes and operations are available before the start, but usable only after it. The environment
 * runs only in a {@link SimulatedWorld}.
 */
public final class SimulatedEnvironment implements Environment {
  private static final Duration START_LIMIT = Duration.ofSeconds(120);
  private static final Duration CALL_LIMIT = Duration.ofSeconds(5);

  private final EnvironmentPlan plan;
  private final World world;
  private final Decorator decorator;
  private final DelaysFile delays;
  private final Faults faults = new SimulatedFaults(this::running);
  private final Sessions sessions;
  private final Probes probes = new SimulatedProbes(this::running);
  private final Operations operations =
      new SimulatedOperations(this::running, limit -> probes.cluster(limit).leader());
  private Optional<SimulatedCluster> cluster = Optional.empty();
  private Optional<ObservedStart.Result> firstState = Optional.empty();
  private Optional<ElectionSampler> election = Optional.empty();
  private boolean closed;

  /**
   * Creates an environment without starting it.
   *
   * @param world must be a {@link SimulatedWorld} for {@link #start}
   * @param decorators none, except in tests
   */
  public SimulatedEnvironment(
      EnvironmentPlan plan, World world, Set<? extends Decorator> decorators) {
    this(plan, world, decorators, DelaysFile.shipped());
  }

  /** The same with other delays. */
  public SimulatedEnvironment(
      EnvironmentPlan plan, World world, Set<? extends Decorator> decorators, DelaysFile delays) {
    this.plan = plan;
    this.world = world;
    this.decorator = Decorator.all(decorators);
    this.sessions = decorator.decorate(Sessions.class, new SimulatedSessions(this::running));
    this.delays = delays;
  }

  @Override
  public EnvironmentPlan plan() {
    return plan;
  }

  @Override
  public void start() {
    if (closed || cluster.isPresent()) {
      throw new IllegalStateException("the environment was already started");
    }
    startNew();
  }

  @Override
  public void recycle() {
    running().end();
    startNew();
  }

  private void startNew() {
    if (!(world instanceof SimulatedWorld simulated)) {
      throw new EnvironmentFailed("a SimulatedEnvironment requires a SimulatedWorld");
    }
    SimulatedCluster started =
        new SimulatedCluster(
            decorator.decorate(EnvironmentPlan.class, plan),
            simulated,
            decorator,
            delays.microseconds());
    cluster = Optional.of(started);
    election = Optional.of(new ElectionSampler(started));
    started.start();
    if (ObservedStart.isNeeded(plan)) {
      Duration checkTime = ObservedStart.routeCheckTime(plan);
      var servers = new SimulatedServers(started, probes);
      var wait =
          new Wait(world, world.monotonic().plus(START_LIMIT).plus(checkTime.multipliedBy(2)));
      ObservedStart.Result result =
          new ObservedStart(this, world, servers, checkTime, baseline()).await(wait);
      firstState = firstState.or(() -> Optional.of(result));
      return;
    }
    new SteadyStart(started.plan(), world, probes, limit -> makeTables(started, limit))
        .await(world.monotonic().plus(START_LIMIT));
  }

  private Lsn makeTables(SimulatedCluster started, Duration limit) {
    try (SimulatedSession session =
        SimulatedSessions.open(started, new Sessions.Entry.Primary(), limit)) {
      session.createTables(limit);
    } catch (SessionFailure e) {
      throw new EnvironmentFailed(String.valueOf(e.getMessage()), e);
    }
    return probes
        .cluster(limit)
        .leader()
        .flatMap(leader -> probes.server(leader, limit).lsn())
        .orElseThrow(() -> new EnvironmentFailed("the leader does not report its WAL position"));
  }

  @Override
  public Optional<Baseline> baseline() {
    return firstState.map(ObservedStart.Result::state);
  }

  @Override
  public List<String> notes() {
    return firstState.map(ObservedStart.Result::notes).orElse(List.of());
  }

  @Override
  public Faults faults() {
    return faults;
  }

  @Override
  public Operations operations() {
    return operations;
  }

  @Override
  public Sessions sessions() {
    return sessions;
  }

  @Override
  public Probes probes() {
    return probes;
  }

  @Override
  public void inspect(Inspection inspection, Recorder recorder) {
    if (inspection.equals(new Inspection.Integrity(Subject.ARCHIVE))) {
      new SimulatedArchiveAudit(running(), recorder).run(probes.cluster(CALL_LIMIT).leader());
    } else if (inspection instanceof Inspection.Election) {
      recorder.record(new Event.ElectionSample(recorder.nowNs(), election.orElseThrow().sample()));
    }
  }

  /** TLS is not simulated. */
  @Override
  public EffectiveSettings settings() {
    return EffectiveSettings.of(plan(), ConnectionSecurity.NONE);
  }

  @Override
  public List<Link> links() {
    return LinkList.of(plan);
  }

  /** Has no addresses: nothing outside can connect to virtual time. */
  @Override
  public Access access() {
    return new Access("simulated", List.of(), List.of());
  }

  @Override
  public SortedMap<String, String> versions() {
    SortedMap<String, String> versions = new TreeMap<>();
    versions.put("agent", "reference agent");
    versions.put("delays", "of " + delays.measured());
    versions.put("everything else", "simulated");
    return versions;
  }

  /** Writes the agents' logs; simulated components have none. */
  @Override
  public void collectLogs(Path folder) {
    try {
      Files.createDirectories(folder);
      for (Map.Entry<NodeName, List<String>> log : agentLogs().entrySet()) {
        Files.write(folder.resolve(log.getKey() + ".log"), log.getValue());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("could not write the logs to " + folder, e);
    }
  }

  /** The names of the agents' policy rules; each decision in their logs ends with one. */
  public static List<String> rules() {
    return HaPolicy.names();
  }

  /** The latest log lines of every node's agent; empty before the start. */
  public SortedMap<NodeName, List<String>> agentLogs() {
    SortedMap<NodeName, List<String>> logs = new TreeMap<>();
    cluster
        .map(SimulatedCluster::nodes)
        .ifPresent(nodes -> nodes.forEach(node -> logs.put(node.name(), node.log().lines())));
    return logs;
  }

  /** The agents' changes to the store and their servers since the start; empty before it. */
  public List<TurningPoint> turningPoints() {
    return cluster.map(started -> started.turningPoints().all()).orElse(List.of());
  }

  @Override
  public void close() {
    closed = true;
    cluster.ifPresent(SimulatedCluster::end);
    cluster = Optional.empty();
  }

  /** The running cluster, for tests that need more than the environment's faults. */
  SimulatedCluster running() {
    return cluster.orElseThrow(() -> new IllegalStateException("the environment is not running"));
  }
}
