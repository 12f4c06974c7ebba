package dev.ordeal.agent.consul;

import static dev.ordeal.agent.policy.model.Comparables.clamp;

import dev.ordeal.agent.configuration.consul.ConsulSection;
import dev.ordeal.agent.consul.ConsulApi.Consistency;
import dev.ordeal.agent.consul.ConsulApi.Operation;
import dev.ordeal.agent.consul.ConsulApi.Outcome.Applied;
import dev.ordeal.agent.consul.ConsulApi.Outcome.RolledBack;
import dev.ordeal.agent.consul.ConsulApi.SessionRequest;
import dev.ordeal.agent.cycle.AgentMessages;
import dev.ordeal.agent.cycle.Lease;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.store.ClusterKeys;
import dev.ordeal.agent.store.KeyValueStore;
import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.store.MemberRequests;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The keys of a cluster in Consul. A lease is a session as Patroni creates it, and a revision is a
 * modify index. Reads are always consistent.
 *
 * <p>Consul ends a session after twice its TTL, and its leader answers renewals without a majority,
 * so only a recorded renewal counts. Locks are advisory, so the leader's writes check the leader
 * key. The takeover delay replaces Consul's lock delay.
 */
public final class ConsulStore implements KeyValueStore {
  /** Consul ends a session after this multiple of its TTL. */
  private static final int TTL_MULTIPLIER = 2;

  private static final Duration LOCK_DELAY = Duration.ofMillis(1);

  private final World world;
  private final TaskGroup tasks;
  private final String prefix;
  private final String sessionName;
  private final ServiceRegistration registration;
  private final List<ConsulWatch> watches = new ArrayList<>();
  private List<ConsulApi> agents = List.of();
  private Consistency watchConsistency = Consistency.DEFAULT;
  private Optional<Watcher> watcher = Optional.empty();
  private volatile List<String> checks = List.of();
  private volatile ConsulRequests requests;
  private volatile Map<String, Entry> lastRead = Map.of();

  /**
   * With Patroni's default settings.
   *
   * @param agents tried in this order
   * @param name of this member
   */
  public ConsulStore(
      World world,
      List<? extends ConsulApi> agents,
      TaskGroup tasks,
      String namespace,
      String scope,
      String name,
      AgentMessages log) {
    this.world = world;
    this.tasks = tasks;
    this.prefix = ClusterKeys.of(namespace, scope).prefix().substring(1);
    this.sessionName = scope + "-" + name;
    this.registration = new ServiceRegistration(world, tasks, new MemberService(scope, name), log);
    this.agents = List.copyOf(agents);
    this.requests = new ConsulRequests(world, this.agents, tasks);
  }

  /**
   * Continues with {@code agent} and {@code settings}. Sessions stay valid; {@code checks} apply to
   * the next one.
   */
  synchronized void use(ConsulApi agent, ConsulSection settings) {
    switchRequests(agent, settings, switchWatches(agent, settings));
  }

  /**
   * As {@link #use}, but requests go through the old connections until a new one has answered or
   * {@code limit} has passed. The watch moves first, since it occupies a connection.
   */
  void useWhenConnected(ConsulApi agent, ConsulSection settings, Duration limit) {
    List<ConsulApi> before = switchWatches(agent, settings);
    try {
      agent.list(prefix, Consistency.CONSISTENT, limit);
    } catch (ConsulFailure e) {
      // The new settings apply regardless; the next request reports what is wrong.
    }
    switchRequests(agent, settings, before);
  }

  /** Returns the agents that were in use. */
  private synchronized List<ConsulApi> switchWatches(ConsulApi agent, ConsulSection settings) {
    List<ConsulApi> before = agents;
    agents = List.of(agent);
    watchConsistency = Consistency.valueOf(settings.consistency().toUpperCase(Locale.ROOT));
    restartWatches();
    return before;
  }

  private synchronized void switchRequests(
      ConsulApi agent, ConsulSection settings, List<ConsulApi> before) {
    requests = new ConsulRequests(world, List.of(agent), tasks);
    checks = settings.checks();
    registration.use(agent, settings.service());
    before.stream().filter(each -> !each.equals(agent)).forEach(ConsulApi::close);
  }

  @Override
  public Set<StoreCapability> capabilities() {
    return EnumSet.of(StoreCapability.HANDOVER, StoreCapability.SHARED_REVISIONS);
  }

  @Override
  public Map<String, Entry> read(Duration limit) {
    return requests.inParallel("read the cluster state", this::read, limit);
  }

  private Map<String, Entry> read(ConsulApi agent, Duration limit) throws MemberFailure {
    Map<String, Entry> entries = new TreeMap<>();
    call(agent, () -> agent.list(prefix, Consistency.CONSISTENT, limit))
        .entries()
        .forEach((key, entry) -> {
          LeaseId lease = entry.session().map(LeaseId::new).orElse(LeaseId.NONE);
          entries.put(key, new Entry(entry.value(), entry.modifyIndex(), lease));
        });
    Map<String, Entry> read = Collections.unmodifiableMap(entries);
    lastRead = read;
    return read;
  }

  @Override
  public Outcome transact(String what, List<Condition> when, List<Write> then, Duration limit) {
    return requests.inTurn(what, new Attempts(new ConsulTransaction(prefix, when, then)), limit);
  }

  /** The attempts at one transaction. */
  private final class Attempts implements MemberRequests.Request<ConsulApi, Outcome> {
    private final ConsulTransaction transaction;
    private boolean unanswered;

    Attempts(ConsulTransaction transaction) {
      this.transaction = transaction;
    }

    /** Values are first taken from the last read, which saves a request if they are current. */
    @Override
    public Outcome of(ConsulApi agent, Duration limit) throws MemberFailure {
      Moment end = world.monotonic().plus(limit);
      Optional<Outcome> outcome = send(agent, transaction.operations(lastRead), end);
      while (outcome.isEmpty()) {
        Optional<List<Operation>> operations = transaction.operations(read(agent, left(end)));
        outcome = operations.isEmpty() ? Optional.of(failed()) : send(agent, operations, end);
      }
      return outcome.get();
    }

    /** Empty if the values have to be read again. */
    private Optional<Outcome> send(
        ConsulApi agent, Optional<List<Operation>> operations, Moment end) throws MemberFailure {
      if (operations.isEmpty()) {
        return Optional.empty();
      }
      Duration limit = left(end);
      boolean repeated = unanswered;
      unanswered = true;
      ConsulApi.Outcome answer = call(agent, () -> agent.transact(operations.get(), limit));
      unanswered = repeated;
      return switch (answer) {
        case Applied(long index) -> Optional.of(new Outcome(true, index, repeated));
        case RolledBack(List<ConsulApi.Failed> errors) -> {
          List<Condition> failed = transaction.failedConditions(errors);
          if (failed.isEmpty()) {
            throw ConsulErrors.failure(agent, errors.getFirst());
          }
          yield failed.stream().allMatch(Condition.Holds.class::isInstance)
              ? Optional.empty()
              : Optional.of(failed());
        }
      };
    }

    private Outcome failed() {
      return new Outcome(false, 0, unanswered);
    }
  }

  private Duration left(Moment end) throws MemberFailure {
    Duration left = end.since(world.monotonic());
    if (!left.isPositive()) {
      throw new MemberFailure(MemberFailure.Kind.UNREACHABLE, "no answer in time");
    }
    return left;
  }

  @Override
  public void put(String what, Write.Put write, Duration limit) {
    transact(what, List.of(), List.of(write), limit);
    registration.awaitRemoval();
  }

  @Override
  public Lease grant(Duration timeToLive, Duration limit) {
    Duration wanted = Duration.ofMillis(Math.ceilDiv(timeToLive.toMillis(), TTL_MULTIPLIER));
    Lease lease =
        requests.inTurn("create a session", (agent, time) -> grant(agent, wanted, time), limit);
    registration.sessionCreated(lease.timeToLive());
    return lease;
  }

  /** If the servers refuse the TTL, the session gets the nearest one that they accept. */
  private Lease grant(ConsulApi agent, Duration wanted, Duration limit) throws MemberFailure {
    Moment end = world.monotonic().plus(limit);
    try {
      return createSession(agent, wanted, Optional.empty(), limit);
    } catch (ConsulFailure e) {
      ConsulErrors.TtlRange range =
          ConsulErrors.ttlRange(e).orElseThrow(() -> ConsulErrors.failure(agent, e));
      Duration accepted = clamp(wanted, range.least(), range.most());
      String setting =
          accepted.compareTo(wanted) > 0
              ? "Consul's session_ttl_min"
              : "Consul's maximum session TTL";
      Duration left = left(end);
      return call(agent, () -> createSession(agent, accepted, Optional.of(setting), left));
    }
  }

  private Lease createSession(
      ConsulApi agent, Duration ttl, Optional<String> limitedBy, Duration limit)
      throws ConsulFailure {
    String id =
        agent.createSession(new SessionRequest(sessionName, ttl, LOCK_DELAY, checks), limit);
    return new Lease(new LeaseId(id), ttl.multipliedBy(TTL_MULTIPLIER), limitedBy);
  }

  @Override
  public boolean renew(LeaseId lease, Duration limit) {
    return requests.inParallel(
        "renew the session",
        (agent, time) -> call(agent, () -> agent.renewSession(lease.text(), time)),
        limit);
  }

  @Override
  public synchronized void watch(Watcher added) {
    watcher = Optional.of(added);
    restartWatches();
  }

  private void restartWatches() {
    watches.forEach(ConsulWatch::stop);
    watches.clear();
    if (watcher.isPresent()) {
      for (ConsulApi agent : agents) {
        var watch = new ConsulWatch(world, agent, prefix, watchConsistency, watcher.get());
        watches.add(watch);
        tasks.spawn("watch " + agent.address(), watch::run);
      }
    }
  }

  @Override
  public void advertise(String name, Map<String, Object> member) {
    registration.memberChanged(member);
  }

  @Override
  public synchronized void close() {
    watches.forEach(ConsulWatch::stop);
    registration.close();
    agents.forEach(ConsulApi::close);
  }

  private interface Call<T> {
    T answer() throws ConsulFailure;
  }

  private static <T> T call(ConsulApi agent, Call<T> call) throws MemberFailure {
    try {
      return call.answer();
    } catch (ConsulFailure e) {
      throw ConsulErrors.failure(agent, e);
    }
  }
}
