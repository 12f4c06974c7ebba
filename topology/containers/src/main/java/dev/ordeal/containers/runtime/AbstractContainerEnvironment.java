package dev.ordeal.containers.runtime;

import dev.ordeal.containers.application.ApplicationHost;
import dev.ordeal.containers.application.HttpCalls;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.CpuAccount;
import dev.ordeal.containers.engine.FileDescriptors;
import dev.ordeal.containers.faults.FaultContext;
import dev.ordeal.containers.faults.NetworkPlug;
import dev.ordeal.containers.links.Links;
import dev.ordeal.containers.links.VirtualAddress;
import dev.ordeal.containers.store.ElectionPortDelay;
import dev.ordeal.environment.Command;
import dev.ordeal.environment.Database;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.HttpApplication;
import dev.ordeal.environment.Link;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Access;
import dev.ordeal.environment.running.ApplicationCalls;
import dev.ordeal.environment.running.Baseline;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.environment.running.Faults;
import dev.ordeal.environment.running.Inspection;
import dev.ordeal.environment.running.Operations;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.environment.steady.ObservedStart;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.live.Endpoints;
import dev.ordeal.live.LiveStores;
import dev.ordeal.live.Logins;
import dev.ordeal.live.audit.IntegrityAudit;
import dev.ordeal.live.faults.Processes;
import dev.ordeal.live.machine.Parallel;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.probes.ProxyProbe;
import dev.ordeal.live.probes.StoreProbes;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The life cycle of an environment in containers: start, steady state, recycling and removal.
 * Subclasses define how containers are created and reset.
 */
public abstract class AbstractContainerEnvironment<C extends ContainerSet> implements Environment {
  protected static final Duration CALL_LIMIT = Duration.ofSeconds(5);

  /** While links are created, other containers start and can use all CPU time. */
  private static final Duration LINK_LIMIT = Duration.ofMinutes(1);

  /** How long {@link #close} waits for the end of a start that it has abandoned. */
  private static final Duration ABANDON_LIMIT = Duration.ofSeconds(20);

  protected final EnvironmentPlan plan;
  protected final World world;
  private final Duration startLimit;
  private final SteadyStates steady;

  /** Held while containers are created, so that none appears after the others were removed. */
  private final ReentrantLock creating = new ReentrantLock();

  private volatile @Nullable Running<C> running;
  private volatile boolean hasRunScripts;
  private volatile @Nullable EnvironmentClients clients;
  private volatile Instant preparedAt = Instant.EPOCH;
  private volatile Optional<String> linkNote = Optional.empty();

  private volatile Optional<CpuAccount> cpuTime = Optional.empty();
  private volatile boolean abandoned;

  private record Running<C>(
      C containers, Links links, StoreProbes store, VirtualAddress virtualAddress) {}

  /**
   * @param startLimit the time in which the members must become steady
   */
  protected AbstractContainerEnvironment(EnvironmentPlan plan, World world, Duration startLimit) {
    this.plan = plan;
    this.world = world;
    this.startLimit = startLimit;
    this.steady = new SteadyStates(plan, world);
  }

  /** Creates the networks and volumes; starts nothing. */
  protected abstract C createContainerSet(ContainerEngine engine);

  /** Starts Toxiproxy, and whatever else can start without links. */
  protected abstract void startInfrastructure();

  /** Called once when the links listen; its time does not count towards the start limit. */
  protected abstract void createMembers();

  /** Starts the members with empty data: after {@link #createMembers} or {@link #clearMembers}. */
  protected abstract void startMembers(Wait wait, boolean recycled);

  /** Stops the nodes and discards their data. */
  protected abstract void clearMembers();

  /** How long the health checks of the proxies take to follow a change. */
  protected Duration routeCheckTime() {
    return ObservedStart.routeCheckTime(plan);
  }

  /** Called once, after the first start of the members. */
  protected abstract Logins readLogins();

  /** The probes of a user's proxies; called after {@link #readLogins}. */
  protected abstract Map<NodeName, ProxyProbe> proxyProbes();

  /** The users for {@link #access}. */
  protected abstract List<Access.Login> users();

  /** The prefix of the agents' keys in the store; empty if it is unknown. */
  protected abstract Optional<String> keyPrefix();

  /**
   * Starts the container of an application, or finds it.
   *
   * @throws UnsupportedProject if there is none
   */
  protected abstract ApplicationHost host(HttpApplication.Container container);

  protected abstract Processes processes(NodeName node);

  protected abstract NetworkPlug plug(NodeName member);

  /** See {@link FaultContext#volumeFolder}. */
  protected abstract String volumeFolder(NodeName node);

  /** Writes the members' logs since {@code since} into the existing {@code folder}. */
  protected abstract void writeLogs(Path folder, Instant since);

  @Override
  public final EnvironmentPlan plan() {
    return plan;
  }

  @Override
  public void start() {
    creating.lock();
    try (var _ = Waiting.begin("the environment to start")) {
      if (running != null) {
        throw new IllegalStateException("an environment can be started only once");
      }
      checkAbandoned();
      C containers = createContainerSet(ContainerEngine.connect());
      Addresses addresses = containers.addresses();
      running =
          new Running<>(
              containers,
              new Links(addresses, containers.toxiproxy(), world),
              LiveStores.of(plan.store().kind()).probes(plan, addresses),
              new VirtualAddress(plan, addresses, containers::enterNetwork));
      explaining(this::startAll);
    } finally {
      creating.unlock();
    }
  }

  private void startAll() {
    Waiting.during("the links to start", this::startLinks);
    Waiting.during("the containers to be created", this::createMembers);
    Wait wait = within(startLimit);
    Waiting.during("the members to start", () -> startMembers(wait, false));
    virtualAddress().open();
    clients = EnvironmentClients.of(this);
    awaitSteady(wait.slowly());
  }

  private void startLinks() {
    startInfrastructure();
    within(startLimit)
        .until(
            () -> toxiproxyLinks().api().answers(CALL_LIMIT),
            "timed out waiting for Toxiproxy to start; see its log");
    linkNote = ElectionPortDelay.install(plan.store().kind(), links(), toxiproxyLinks());
    toxiproxyLinks().open(LINK_LIMIT);
    // Opens the shell of the packet filter, so that the first fault does not.
    toxiproxyLinks().reset();
  }

  @Override
  public final void abandonStart() {
    abandoned = true;
  }

  /** Throws if the start was abandoned or the environment closed. */
  protected final void checkAbandoned() {
    if (abandoned) {
      throw new EnvironmentFailed("the start was interrupted");
    }
  }

  @Override
  public final void recycle() {
    creating.lock();
    try (var _ = Waiting.begin("a new cluster for the next trial")) {
      Wait wait = within(startLimit);
      endTrial();
      clearMembers();
      virtualAddress().clear();
      toxiproxyLinks().reset();
      explaining(() -> {
        startMembers(wait, true);
        virtualAddress().open();
        awaitSteady(wait.slowly());
      });
    } finally {
      creating.unlock();
    }
  }

  /** Keeps the members running. */
  @Override
  public void prepareNextTrial() {
    try (var _ = Waiting.begin("the cluster to be ready for the next trial")) {
      endTrial();
      awaitSteady(startLimit);
    }
  }

  private void endTrial() {
    preparedAt = world.wallClock();
    clients().faults().healAll();
    clients().probes().endWatches();
  }

  /**
   * Waits until the environment is steady, as after {@link #start}.
   *
   * @throws EnvironmentFailed when it is not steady within {@code limit}
   */
  public final void awaitSteady(Duration limit) {
    explaining(() -> awaitSteady(within(limit)));
  }

  private void awaitSteady(Wait wait) {
    steady.await(this, containers().addresses(), clients(), routeCheckTime(), wait);
    virtualAddress().awaitHolder(wait, () -> probes().cluster(CALL_LIMIT).leader());
    Parallel.forEach(plan.nodes(), node -> containers().member(node).preparePowerOff());
    Waiting.during("the disks to be synced", containers()::syncDisks);
    cpuTime.ifPresent(CpuAccount::close);
    cpuTime =
        Optional.of(
            CpuAccount.open(
                world,
                Stream.concat(
                        plan.members().stream().map(containers()::member),
                        Stream.of(containers().toxiproxy()))
                    .distinct()
                    .toList()));
  }

  @Override
  public final Optional<Baseline> baseline() {
    return steady.baseline();
  }

  @Override
  public List<String> notes() {
    return Stream.of(linkNote.stream(), clients().probes().notes().stream(), steady.notes())
        .flatMap(notes -> notes)
        .distinct()
        .toList();
  }

  protected final Wait within(Duration limit) {
    return new Wait(
        world,
        world.monotonic().plus(limit),
        () -> {
          checkAbandoned();
          containers().checkStart();
        });
  }

  private void explaining(Runnable start) {
    try {
      start.run();
    } catch (EnvironmentFailed e) {
      throw abandoned || e instanceof UnsupportedProject ? e : containers().explained(e);
    }
  }

  @Override
  public final Faults faults() {
    return clients().faults();
  }

  @Override
  public Operations operations() {
    return clients().operations();
  }

  @Override
  public final Sessions sessions() {
    return clients().sessions();
  }

  @Override
  public final Probes probes() {
    return clients().probes();
  }

  @Override
  public final Optional<Database> database() {
    return Optional.of(
        UserAccess.database(plan, containers().addresses(), clients().logins().workload()));
  }

  @Override
  public final ApplicationCalls start(HttpApplication application) {
    return HttpCalls.await(
        world,
        application,
        host(application.container()),
        new UserAccess(plan, containers(), clients())::numbers);
  }

  @Override
  public final Command.Running start(
      Command command, NodeName member, Map<String, String> variables) {
    if (command.language() == Command.Language.SHELL) {
      hasRunScripts = true;
    }
    return new UserAccess(plan, containers(), clients()).start(command, member, variables);
  }

  /** Runs a script on a node, in which PostgreSQL's programs connect to its server. */
  protected final Command.Result runOn(NodeName node, String script, Duration limit) {
    return new UserAccess(plan, containers(), clients()).run(node, script, limit);
  }

  @Override
  public List<String> secrets() {
    Running<C> current = running;
    if (current == null) {
      return List.of();
    }
    List<String> all = new ArrayList<>(current.containers().passwords());
    current.containers().secrets().map(Secrets::tokens).ifPresent(all::addAll);
    return all;
  }

  @Override
  public boolean isReusable() {
    return !hasRunScripts;
  }

  @Override
  public final void requireSessions(int sessions) {
    FileDescriptors.require(plan.images().toxiproxy(), sessions, sessions + " idle clients");
  }

  @Override
  public void inspect(Inspection inspection, Recorder recorder) {
    if (inspection instanceof Inspection.ProxyCounters) {
      clients().probes().recordProxyCounters(recorder);
    } else if (inspection instanceof Inspection.CpuLoad) {
      cpuTime.ifPresent(account -> account.recordLoad(recorder));
    } else if (inspection instanceof Inspection.Integrity(var subject)) {
      new IntegrityAudit(
              world,
              plan.nodes(),
              containers().addresses(),
              clients().logins(),
              this::runOn,
              recorder)
          .run(subject, probes().cluster(CALL_LIMIT).leader());
    }
  }

  @Override
  public final List<Link> links() {
    return containers().addresses().links();
  }

  @Override
  public final Access access() {
    return new Access(
        containers().id(), new Endpoints(plan, containers().addresses()).all(), users());
  }

  /** Only lines since the environment was last prepared; earlier ones belong to earlier trials. */
  @Override
  public final void collectLogs(Path folder) {
    collectLogs(folder, preparedAt);
  }

  /** Writes the lines that every part has logged since an instant. */
  public final void collectLogs(Path folder, Instant since) {
    try {
      Files.createDirectories(folder);
      if (cpuTime.isPresent()) {
        AtomicFile.save(folder.resolve(CpuAccount.FILE), cpuTime.get().table());
      }
    } catch (IOException e) {
      throw new EnvironmentFailed("could not write to folder " + folder + ": " + e, e);
    }
    Waiting.during("the logs to be saved", () -> writeLogs(folder, since));
  }

  @Override
  public final void close() {
    abandoned = true;
    Waiting.during("the environment to be removed", this::remove);
  }

  private void remove() {
    boolean locked = awaitCreating();
    try {
      EnvironmentClients open = clients;
      Running<C> current = running;
      clients = null;
      running = null;
      cpuTime.ifPresent(CpuAccount::close);
      if (open != null) {
        open.close();
      }
      if (current != null) {
        current.links().close();
        current.virtualAddress().close();
        current.store().close();
        current.containers().remove();
      }
    } finally {
      if (locked) {
        creating.unlock();
      }
    }
  }

  private boolean awaitCreating() {
    try {
      return creating.tryLock(ABANDON_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  public final C containers() {
    return present(running).containers();
  }

  public final EnvironmentClients clients() {
    return present(clients);
  }

  protected final Links toxiproxyLinks() {
    return present(running).links();
  }

  protected final VirtualAddress virtualAddress() {
    return present(running).virtualAddress();
  }

  protected final StoreProbes store() {
    return present(running).store();
  }

  private static <T> T present(@Nullable T part) {
    if (part == null) {
      throw new IllegalStateException("the environment is not running");
    }
    return part;
  }
}
