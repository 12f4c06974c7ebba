package dev.ordeal.containers;

import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.containers.addresses.Endpoint;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.ContainerNames;
import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.containers.engine.MemberReach;
import dev.ordeal.containers.engine.Parallel;
import dev.ordeal.containers.measures.AgentStart;
import dev.ordeal.containers.measures.AgentUse;
import dev.ordeal.containers.measures.AgentUses;
import dev.ordeal.containers.measures.DirectProxy;
import dev.ordeal.containers.measures.LoggedTimes;
import dev.ordeal.containers.measures.PartUse;
import dev.ordeal.containers.measures.PartUses;
import dev.ordeal.containers.measures.ProcessStates;
import dev.ordeal.containers.measures.ProxyStop;
import dev.ordeal.containers.measures.ServerTimes;
import dev.ordeal.containers.sessions.JdbcSessions;
import dev.ordeal.environment.Access;
import dev.ordeal.environment.Environment;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.FaultUnavailable;
import dev.ordeal.environment.Faults;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.Operations;
import dev.ordeal.environment.Probes;
import dev.ordeal.environment.Sessions;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Images;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An environment of containers on one engine, started through Testcontainers: one container for
 * each node, store member and proxy, and a Toxiproxy container that carries every link between
 * them.
 *
 * <p>Limits: the data volumes are tmpfs of a fixed size, so there is no latency of a real disk, no
 * disk that ignores fsync, and no loss of unsynced writes at a power failure; all nodes share one
 * kernel and one clock; there is no network but that of the links.
 */
public final class ContainerEnvironment implements Environment {
  private static final Duration START_LIMIT = Duration.ofSeconds(90);

  private final EnvironmentPlan plan;
  private final World world;
  private final Images images;
  private volatile @Nullable RunningContainers running;
  private volatile Instant preparedAt = Instant.EPOCH;
  private volatile boolean closed;
  private volatile boolean abandoned;

  public ContainerEnvironment(EnvironmentPlan plan, World world) {
    this.plan = plan;
    this.images = plan.images();
    this.world = world;
  }

  @Override
  public EnvironmentPlan plan() {
    return plan;
  }

  @Override
  public void start() {
    if (running != null || closed) {
      throw new IllegalStateException("an environment is started once");
    }
    MemberReach.require(images.toxiproxy());
    ContainerEngine engine = ContainerEngine.connect();
    ReferenceImage.buildIfNeeded(
        plan.nodes().stream().map(plan.agent()::imageOf).collect(Collectors.toSet()), images);
    versions(engine);
    String id = ContainerNames.unique(plan.name());
    RunningContainers current =
        new RunningContainers(
            plan,
            world,
            engine,
            new EnvironmentContainers(engine, plan, id),
            () -> abandoned || closed);
    running = current;
    MemberReach.confirm(current.containers().network(), images.toxiproxy());
    current.start(START_LIMIT);
  }

  @Override
  public void abandonStart() {
    abandoned = true;
  }

  @Override
  public void recycle() {
    preparedAt = world.wallClock();
    running().recycle(START_LIMIT);
  }

  /**
   * Waits until the environment is steady, as after {@link #start}.
   *
   * @throws EnvironmentFailed when it is not steady within {@code limit}
   */
  public void awaitSteady(Duration limit) {
    running().awaitSteady(limit);
  }

  /** Without a restart; ends the watches of the previous trial too. */
  @Override
  public void prepareNextTrial() {
    preparedAt = world.wallClock();
    running().prepareNextTrial(START_LIMIT);
  }

  /** Freezes all containers until {@link #thaw}. */
  void freeze(Duration limit) {
    freezing().freeze(limit);
  }

  /** Thaws all containers; the environment may still have to become steady. */
  void thaw(Duration limit) {
    freezing().thaw(limit);
  }

  private Freezing freezing() {
    RunningContainers current = running();
    return new Freezing(plan, world, current.containers().all(), current.clients());
  }

  @Override
  public Faults faults() {
    return running().clients().faults();
  }

  @Override
  public Operations operations() {
    return running().clients().operations();
  }

  @Override
  public Sessions sessions() {
    return running().clients().sessions();
  }

  @Override
  public Probes probes() {
    return running().clients().probes();
  }

  @Override
  public List<Link> links() {
    return running().containers().addresses().links();
  }

  @Override
  public Access access() {
    EnvironmentContainers containers = running().containers();
    return Endpoints.of(containers.id(), plan, containers.addresses());
  }

  @Override
  public SortedMap<String, String> versions() {
    return versions(running().engine());
  }

  private SortedMap<String, String> versions(ContainerEngine engine) {
    SortedMap<String, String> versions = new TreeMap<>();
    List<String> names =
        new ArrayList<>(
            List.of(images.toxiproxy(), images.store(plan.store().kind()), images.haproxy()));
    plan.agent().kinds().forEach(kind -> names.add(images.node(kind)));
    names.forEach(image -> versions.putAll(engine.versions(image)));
    return versions;
  }

  /**
   * Suspends the proxy's process for {@code time} and returns after it was resumed.
   *
   * @throws FaultUnavailable when it could not be stopped
   */
  public ProxyStop.Stop stopProxy(Duration time) throws FaultUnavailable {
    return ProxyStop.of(running().containers().member(plan.proxy().name()), time);
  }

  /**
   * How long PostgreSQL's tools and its shortest steps take on one node, in microseconds by name;
   * takes about a minute.
   *
   * @throws EnvironmentFailed when it cannot be measured within {@code limit}
   */
  public SortedMap<String, List<Long>> serverTimes(Duration limit) {
    return ServerTimes.on(running().containers().member(plan.nodes().getLast()), limit);
  }

  /**
   * How long the servers took for the steps in their logs since the start, in microseconds by name.
   *
   * @param logs the folder for the log of every container
   */
  public SortedMap<String, List<Long>> loggedServerTimes(Path logs) {
    collectLogs(logs, Instant.EPOCH);
    return LoggedTimes.below(logs);
  }

  /** What every container uses now. */
  public List<PartUse> uses() {
    RunningContainers current = running();
    return PartUses.now(current.engine(), current.containers().all());
  }

  /**
   * Kills and restarts the agents one after the other; how long each took to become ready, in the
   * order of the nodes.
   */
  public List<Duration> agentStarts() {
    EnvironmentContainers containers = running().containers();
    return plan.nodes().stream().map(containers::member).map(AgentStart::on).toList();
  }

  /** What the agents' own processes use now, in the order of the nodes. */
  public List<AgentUse> agentUses() {
    RunningContainers current = running();
    return AgentUses.now(plan.nodes().stream().map(current.containers()::member).toList());
  }

  /**
   * Sessions to the leader through a second proxy that bypasses every link. This call starts the
   * proxy, which needs a moment to find the leader.
   */
  public Sessions sessionsWithoutLinks() {
    RunningContainers current = running();
    AddressPlan addresses = current.containers().addresses();
    NodeName proxy = plan.proxy().name();
    DirectProxy.start(current.containers().member(proxy), plan, addresses);
    var endpoint = new Endpoint(addresses.of(proxy), DirectProxy.primaryPort());
    return new JdbcSessions(
        addresses,
        entry -> {
          if (entry instanceof Sessions.Entry.Primary) {
            return endpoint;
          }
          throw new IllegalArgumentException("without links only to the leader: " + entry.path());
        },
        current.clients().workload());
  }

  /**
   * Only lines since the environment was last prepared: earlier ones are in the logs of the
   * previous trials.
   */
  @Override
  public void collectLogs(Path folder) {
    collectLogs(folder, preparedAt);
  }

  private void collectLogs(Path folder, Instant since) {
    RunningContainers current = running();
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new EnvironmentFailed("cannot make " + folder, e);
    }
    Parallel.forEach(
        current.containers().all().stream().filter(MemberContainer::wasCreated).toList(),
        container ->
            current.engine().log(container.id(), since, folder.resolve(container.name() + ".log")));
  }

  @Override
  public void collectStates(Path folder) {
    Parallel.forEach(
        running().containers().all().stream().filter(MemberContainer::wasCreated).toList(),
        container -> ProcessStates.write(container, folder));
  }

  @Override
  public void close() {
    closed = true;
    RunningContainers current = running;
    running = null;
    if (current != null) {
      current.close();
    }
  }

  RunningContainers running() {
    RunningContainers current = running;
    if (current == null) {
      throw new IllegalStateException("the environment does not run");
    }
    return current;
  }
}
