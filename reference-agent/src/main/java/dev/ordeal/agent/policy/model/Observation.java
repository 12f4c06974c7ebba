package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Everything that an agent knows in one cycle: the only input of a decision.
 *
 * @param now monotonic time, which clock faults do not change; all deadlines use it
 * @param wallClock only for schedules that users wrote
 * @param job the running job
 * @param wanted pending requests to this node
 */
public record Observation(
    Moment now,
    Instant wallClock,
    ThisNode node,
    DynamicSettings settings,
    StoreReport fromStore,
    ServerReport fromServer,
    PeerReport fromPeers,
    Optional<Job> job,
    Wanted wanted,
    AgentMemory memory) {

  /**
   * This member.
   *
   * @param watchdogFailed whether it needs a watchdog device to lead and has none
   */
  public record ThisNode(String name, Tags tags, boolean watchdogFailed, NameHolder nameHolder) {}

  /**
   * The state of the store.
   *
   * @param reachable whether it was read in this cycle
   * @param view as read in this cycle, or as last read while it is unreachable
   * @param lease this node's own
   * @param leaderLease last known remaining time of another leader's lease; empty without another
   *     leader or without an answer
   */
  public record StoreReport(
      boolean reachable,
      StoreView view,
      LeaseView lease,
      Optional<RemainingLease> leaderLease,
      Set<StoreCapability> capabilities) {}

  /**
   * The state of this node's server.
   *
   * @param asOf {@code server} is from this moment or later; early if a query is late or has failed
   * @param walComparison how its WAL compares with its leader's; for a stopped server, at the last
   *     failed start
   * @param stall of this node's work as the leader; empty if it has none
   * @param replayNeedsRestart whether replay is paused because a parameter is lower than on the
   *     primary
   */
  public record ServerReport(
      Server server,
      Moment asOf,
      SilentSince silentSince,
      WalComparison walComparison,
      Optional<Stall> stall,
      boolean replayNeedsRestart) {}

  /**
   * The responses of the other members.
   *
   * @param answers in this cycle, by name; empty if none had to be asked
   * @param asked the answers are from this moment or later
   * @param failsafeLeader the leader by a {@code POST /failsafe} that was recent at that moment
   * @param failsafeAgreed whether all members of the failsafe list accepted this node as leader in
   *     this cycle; false if they were not asked
   */
  public record PeerReport(
      SortedMap<String, PeerAnswer> answers,
      Moment asked,
      Optional<String> failsafeLeader,
      boolean failsafeAgreed,
      LeaderContact leaderContact) {
    public PeerReport {
      answers = Collections.unmodifiableSortedMap(new TreeMap<>(answers));
    }
  }

  /**
   * Pending requests to this node, and what its configuration file allows.
   *
   * @param restart the server is to be restarted now
   * @param reinitialize the data directory is to be copied again, and its source
   * @param bootstrap whether the configuration file says how to bootstrap a cluster
   * @param restore whether the configuration file has a way to create a replica without a leader
   * @param stop the agent and its server are about to stop
   */
  public record Wanted(
      boolean restart,
      Optional<CopyOf> reinitialize,
      boolean bootstrap,
      boolean restore,
      boolean stop) {}

  /** The source of a new copy of the data directory. */
  public enum CopyOf {
    /** A replica with the tag {@code clonefrom}, otherwise the leader. */
    ANY_MEMBER,
    /** The leader alone, by pg_basebackup: Patroni's {@code from_leader}. */
    LEADER
  }

  /** This member's name. */
  public String me() {
    return node.name();
  }

  /** Whether the keys with this member's name belong to this node, or are absent. */
  public boolean hasItsName() {
    return node.nameHolder() == NameHolder.THIS_NODE;
  }

  public Tags tags() {
    return node.tags();
  }

  public StoreView store() {
    return fromStore.view();
  }

  public boolean storeReachable() {
    return fromStore.reachable();
  }

  public boolean storeHas(StoreCapability capability) {
    return fromStore.capabilities().contains(capability);
  }

  /** This node's own lease. */
  public LeaseView lease() {
    return fromStore.lease();
  }

  public Server server() {
    return fromServer.server();
  }

  /**
   * The settings for the server's configuration files. When synchronous mode is turned off, commits
   * must wait for the standbys in the key {@code sync} until the leader has deleted that key.
   */
  public DynamicSettings serverSettings() {
    return !settings.isSynchronous()
            && !isStandbyCluster()
            && isNamedLeader()
            && store().sync().exists()
        ? settings.withMode(SynchronousMode.ON)
        : settings;
  }

  public boolean isStandbyCluster() {
    return settings.standbyCluster().isPresent();
  }

  /** Whether the store names this node as leader and its lease has not expired. */
  public boolean leads() {
    return isNamedLeader() && lease().holds(now);
  }

  /**
   * This node's lease, if it holds the leader key; no other may extend the guardian's deadline. An
   * agent started beside a running primary leads by its predecessor's lease until it has moved the
   * key.
   */
  public Optional<LeaseId> leaseOfKey() {
    return lease()
        .id()
        .filter(id -> store().leader().map(LeaderKey::lease).equals(Optional.of(id)));
  }

  /**
   * Whether the members that need slots are known: from the store or, in failsafe mode, without it.
   */
  public boolean knowsSlots() {
    return fromStore.reachable()
        || fromPeers.failsafeAgreed()
        || fromPeers.failsafeLeader().isPresent();
  }

  /** Whether the store names this node as leader, with or without a valid lease. */
  public boolean isNamedLeader() {
    return hasItsName() && store().isLeader(me());
  }

  /**
   * Whether the server may still become a primary through an attempt that has failed. That ends
   * only when it is seen down or as a primary; an unknown role decides nothing.
   */
  public boolean isPromotionPending() {
    return memory.failures().isPromotionPending() && !server().isDown() && !server().isPrimary();
  }

  /** The leader, unless that is this node. */
  public Optional<Member> otherLeader() {
    return isNamedLeader() ? Optional.empty() : store().leaderMember();
  }

  /** The newest state of the cluster that this node knew before this cycle. */
  public ClusterRecord record() {
    return memory.store().record();
  }

  /** Whether the store has gone back to an earlier state than this node knows. */
  public boolean isStoreOutdated() {
    return record().isAheadOf(store());
  }

  /**
   * Whether a member has just reported a later state than this cycle has read. The store may be
   * outdated, or only the read; the next one shows which.
   */
  public boolean isReadOutdated() {
    return !isStoreOutdated() && otherRecords().stream().anyMatch(its -> its.isAheadOf(store()));
  }

  /** The records that other members of this cluster have reported, directly or in their keys. */
  List<ClusterRecord> otherRecords() {
    return Stream.concat(
            answers().stream().map(PeerAnswer::record),
            store().membersBut(me()).stream().filter(_ -> storeReachable()).map(Member::record))
        .filter(its -> its.leader().isPresent() && its.mayDescribe(systemIdentifier()))
        .toList();
  }

  /** Of this node's data or, without data, of the cluster. */
  Optional<String> systemIdentifier() {
    return server().data().systemIdentifier().or(store()::systemIdentifier);
  }

  /**
   * Whether commits may have been synchronous, but the key {@code sync} does not show who has them.
   * It is rightly absent if no node has seen the last leader write it.
   */
  public boolean isSyncLost() {
    if (isStandbyCluster()) {
      return false;
    }
    if (isStoreOutdated()) {
      return settings.isSynchronous() || record().sync().exists();
    }
    return settings.isSynchronous()
        && !store().sync().isValid()
        && (store().sync().exists()
            || store().initialize().isEmpty()
            || record().leader().isEmpty()
            || record().sync().exists()
            || otherRecords().stream().anyMatch(its -> its.sync().exists()));
  }

  /** The key {@code sync} or, if that is lost, its last known value, which may not be the last. */
  public SyncState lastSync() {
    return isSyncLost() ? record().sync() : store().sync();
  }

  /**
   * The key {@code sync} by which a primary without the leader key is judged. One that this agent
   * has found running in an emptied store is the operator's choice, as after a recovery from a
   * backup.
   */
  public SyncState syncForPrimary() {
    return memory.lastLeader().name().isPresent() ? lastSync() : store().sync();
  }

  /** The newest timeline that a leader is known to have claimed or begun; 0 if none is. */
  public int newestTimeline() {
    return Math.max(
        record().timeline(), Math.max(store().timeline(), store().timelines().claim().timeline()));
  }

  /** The request for a failover or switchover, unless it is scheduled for later. */
  public Optional<ManualFailover> dueRequest() {
    return store().failover().filter(request -> request.isDue(wallClock, settings.paused()));
  }

  /** Whether a request that is due names this candidate. */
  public boolean isCandidate(String name) {
    return dueRequest().flatMap(ManualFailover::candidate).filter(name::equals).isPresent();
  }

  /** Whether an operator has requested a failover to {@code name}, which may lose writes. */
  public boolean isForced(String name) {
    return isCandidate(name) && dueRequest().filter(ManualFailover::isSwitchover).isEmpty();
  }

  /** The answer of the member {@code name}, if it was asked. */
  public Optional<PeerAnswer> answer(String name) {
    return Optional.ofNullable(fromPeers.answers().get(name));
  }

  /** The answers of other members, by name. */
  public List<PeerAnswer> answers() {
    return List.copyOf(fromPeers.answers().values());
  }
}
