package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.Comparables.max;

import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Observation.CopyOf;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.takeover.FastFailover;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Answers the REST API from the last published snapshot and passes its requests to the cycle. */
final class AgentRequests implements Requests {
  /** Health checks that arrive within this time share one query. */
  private static final Duration FRESH = Duration.ofMillis(20);

  /** A reload that takes longer continues after the request has been answered. */
  private static final Duration RELOAD_WAIT = Duration.ofSeconds(1);

  private static final Duration STATUS_LIMIT = Duration.ofMillis(500);
  private static final Duration RESTART_LIMIT = Duration.ofMinutes(5);
  private static final Duration PATRONI_MINIMUM_TTL = Duration.ofSeconds(20);

  private final AgentParts parts;
  private final World world;
  private final TaskGroup group;
  private final CycleChannel cycle;
  private final JobRunner jobs;
  private final PendingRequests pending;
  private final Mailbox<WakeReason> wakes;
  private final BoundedQuery<Optional<ServerStatus>> statusQuery;
  private final Mailbox<Outcome> restarted;

  private final LatestSnapshot published;
  private final ScheduledRestarts scheduledRestarts;
  private boolean becamePrimary;
  private NodeSnapshot.Leadership leadership;
  private boolean isolated;
  private volatile Optional<ServerStatus> status = Optional.empty();
  private volatile Moment statusAt;

  AgentRequests(
      AgentParts parts,
      CycleChannel cycle,
      JobRunner jobs,
      PendingRequests pending,
      Mailbox<WakeReason> wakes,
      TaskGroup group) {
    this.parts = parts;
    this.world = parts.world();
    this.group = group;
    this.cycle = cycle;
    this.jobs = jobs;
    this.pending = pending;
    this.wakes = wakes;
    this.statusQuery = new BoundedQuery<>(group, "status of the server", parts.postgres()::status);
    this.restarted = world.mailbox();
    this.statusAt = world.monotonic().minus(FRESH.multipliedBy(2));
    this.published = new LatestSnapshot(world, Blank.node(world.monotonic()));
    this.leadership = published.last().leadership();
    this.scheduledRestarts =
        new ScheduledRestarts(parts, pending, wakes, published, this::serverStatus);
  }

  /**
   * Publishes a cycle's result. A cycle that overlaps a job may have observed the server before the
   * job made it a primary or demoted it.
   *
   * @param jobActive whether a job was running when the cycle observed, or has begun since
   * @param demotions how often the server had been demoted when the cycle observed it
   */
  synchronized void publish(NodeSnapshot fresh, boolean jobActive, long demotions) {
    NodeSnapshot last = published.last();
    becamePrimary = becamePrimary && jobActive && last.server().isPrimary();
    boolean outdated = becamePrimary || cycle.role().demotions() != demotions;
    leadership = fresh.leadership();
    NodeSnapshot known = outdated ? last : fresh;
    published.put(with(fresh, known.server(), known.role()));
  }

  /** The server is about to be stopped for another leader. */
  synchronized void steppingDown() {
    published.put(with(published.last(), published.last().server(), published.last().role()));
  }

  /** Whether this primary may have been replaced without its knowledge. */
  synchronized void isolated(boolean now) {
    isolated = now;
    published.put(with(published.last(), published.last().server(), published.last().role()));
  }

  /** The server accepts writes from now on; the lease decides whether it may. */
  synchronized void primary() {
    becamePrimary = true;
    // The request was meant for a replica; this server has newer data now.
    pending.reinitialize(Optional.empty());
    statusAt = world.monotonic().minus(FRESH.multipliedBy(2));
    NodeSnapshot last = published.last();
    published.put(with(last, Blank.primary(last.server()), MemberRole.PRIMARY));
  }

  /** From the end of the server to the next cycle the API must not report it as running. */
  void serverEnded() {
    withoutServer(published.last().role());
  }

  /** The server accepts no more writes and the key is about to be released. */
  void demoted() {
    withoutServer(MemberRole.DEMOTED);
  }

  private synchronized void withoutServer(MemberRole role) {
    becamePrimary = false;
    statusAt = world.monotonic().minus(FRESH.multipliedBy(2));
    NodeSnapshot last = published.last();
    published.put(with(last, Blank.down(last.server()), role));
  }

  /** The current job may have changed since {@code old} was published. */
  private NodeSnapshot with(NodeSnapshot old, Server server, MemberRole role) {
    return new NodeSnapshot(
        old.settings(),
        old.tags(),
        old.store(),
        old.storeRead(),
        server,
        old.diverged(),
        role,
        isolated ? leadership.suspended() : leadership,
        jobs.current(),
        old.restarts(),
        old.lastCycle());
  }

  void jobEnded(Job job, Optional<String> failure) {
    if (job.kind() == Job.Kind.RESTART) {
      restarted.put(
          failure.isEmpty()
              ? new Outcome(true, "restarted successfully")
              : new Outcome(false, "restart failed"));
    }
  }

  /**
   * A cycle that hangs, as in a write to a frozen disk, does not notice that the guardian has
   * killed the server. No candidate is promoted while this node calls itself a primary.
   */
  private synchronized void withdrawIfUnchanged(NodeSnapshot stale) {
    if (published.last() == stale) {
      demoted();
    }
  }

  @Override
  public NodeSnapshot snapshot() {
    NodeSnapshot last = published.last();
    Moment now = world.monotonic();
    if (last.role() == MemberRole.PRIMARY
        && !last.leads(now)
        && now.isAfter(last.lastCycle().ended().plus(last.settings().timing().timeToLive()))
        && !parts.postgres().mayRun()) {
      withdrawIfUnchanged(last);
    }
    return published.last();
  }

  @Override
  public ClusterRecord record() {
    return cycle.published().record();
  }

  @Override
  public NodeSnapshot snapshotAfter(NodeSnapshot known, Duration limit) {
    return published.after(known, limit);
  }

  @Override
  public Map<String, Map<String, Object>> memberValues() {
    Map<String, Map<String, Object>> values = new LinkedHashMap<>();
    cycle.store().members().values().forEach(each -> values.put(each.name(), each.written()));
    return values;
  }

  @Override
  public Optional<ServerStatus> serverStatus() {
    Moment now = world.monotonic();
    if (now.since(statusAt).compareTo(FRESH) > 0) {
      status = statusQuery.fresh(STATUS_LIMIT).flatMap(each -> each);
      statusAt = now;
    }
    return status;
  }

  @Override
  public Optional<ServerStatus> currentServerStatus() {
    return statusQuery.current(STATUS_LIMIT).flatMap(each -> each);
  }

  @Override
  public Optional<Impairment> impairment() {
    return parts.postgres().impairment();
  }

  @Override
  public void wake() {
    wakes.put(new WakeReason.Requested());
  }

  /** Uses a task of the agent, since a reload that moves the REST listener ends the caller's. */
  @Override
  public void reload() {
    group.spawn("reload the configuration", this::applyReload).join(RELOAD_WAIT);
  }

  private void applyReload() {
    parts.reload().run();
    pending.reload();
    wake();
  }

  @Override
  public Outcome restart(Map<String, Object> filters, Optional<Duration> timeout) {
    Optional<Job> busy = busy();
    if (busy.isPresent()) {
      return new Outcome(false, busy.get().what() + " already in progress");
    }
    boolean conditionsHold =
        filters.isEmpty()
            || serverStatus()
                .filter(server ->
                    RestartConditions.hold(
                        filters,
                        server,
                        published.last().roleOf(server),
                        published.last().isRestartPending()))
                .isPresent();
    if (!conditionsHold) {
      return new Outcome(false, "restart conditions are not satisfied");
    }
    while (restarted.take(Duration.ZERO).isPresent()) {
      // Discards outcomes of earlier restarts whose callers have given up.
    }
    pending.restart(timeout);
    wake();
    return restarted
        .take(timeout.orElse(RESTART_LIMIT))
        .orElseGet(() -> new Outcome(false, "postgres is still starting"));
  }

  /** As in Patroni, waiting for a server to start does not count as busy. */
  private Optional<Job> busy() {
    return jobs.current()
        .filter(
            job -> job.kind() == Job.Kind.RESTART || !job.onlyWaitsFor(published.last().server()));
  }

  @Override
  public boolean scheduleRestart(Instant when, Map<String, Object> filters) {
    return scheduledRestarts.schedule(when, filters);
  }

  @Override
  public boolean cancelScheduledRestart() {
    return scheduledRestarts.cancel();
  }

  /** Requests the scheduled restart when it is due. */
  void restartWhenDue(Observation seen) {
    if (jobs.current().isEmpty()) {
      scheduledRestarts.requestWhenDue(seen);
    }
  }

  @Override
  public Outcome reinitialize(boolean force, boolean fromLeader) {
    StoreView store = cycle.store();
    if (store.leader().isEmpty()) {
      return new Outcome(false, "Cluster has no leader, can not reinitialize");
    }
    if (store.isLeader(parts.identity().name())) {
      return new Outcome(false, "I am the leader, can not reinitialize");
    }
    Optional<Job> busy = busy();
    if (busy.isPresent() && !force) {
      return new Outcome(false, busy.get().what() + " already in progress");
    }
    if (force) {
      jobs.cancelCopyOrRewind();
    }
    pending.reinitialize(Optional.of(fromLeader ? CopyOf.LEADER : CopyOf.ANY_MEMBER));
    wake();
    return new Outcome(true, "reinitialize started");
  }

  @Override
  public Outcome failsafe(Map<String, Object> leader) {
    NodeSnapshot now = published.last();
    if (!now.settings().failsafeMode()) {
      return new Outcome(false, "failsafe_mode is not enabled");
    }
    var me = new Addressee(parts.identity().scope(), parts.identity().name());
    if (!me.mayBe(leader.get(Addressee.FIELD))) {
      return new Outcome(false, "Meant for another member");
    }
    if (now.server().isPrimary()) {
      return new Outcome(false, "Running as a leader");
    }
    String name = String.valueOf(leader.getOrDefault("name", ""));
    if (FastFailover.takesPart(now.settings())
        && FastFailover.hasDeposed(cycle.store(), now.server(), parts.identity().name(), name)) {
      return new Outcome(false, "Voted for another leader");
    }
    boolean ours = leader.containsKey("agent");
    Duration timeToLive = now.settings().timing().timeToLive();
    Duration remembered = ours ? timeToLive : max(timeToLive, PATRONI_MINIMUM_TTL);
    cycle.report(
        new Report.FailsafeLeader(
            name,
            SlotPositions.read(Optional.ofNullable(leader.get("slots"))),
            world.monotonic().plus(remembered)));
    return new Outcome(true, "Accepted");
  }

  @Override
  public Map<String, PeerAnswer> askPeers(Collection<Member> members, Duration limit) {
    Map<String, String> addresses = new LinkedHashMap<>();
    members.forEach(member -> addresses.put(member.name(), member.apiUrl()));
    return parts.peers().ask(addresses, limit, Optional.empty());
  }
}
