package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.NameHolder;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreMemory;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.replication.SlotRetention;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The state that the agent keeps between cycles. Only the cycle's task uses it; other tasks have a
 * {@link CycleChannel}.
 */
final class AgentState {
  private final CycleChannel channel;
  private final KnownDivergence divergence = new KnownDivergence();

  private StoreView store = StoreView.EMPTY;
  private NodeSnapshot.StoreRead storeRead;
  private boolean storeSeen;
  private Optional<Map<String, Object>> configuration = Optional.empty();
  private NameHolder nameHolder = NameHolder.THIS_NODE;
  private AgentMemory memory = AgentMemory.NONE;
  private long jobsRemembered;
  private SlotRetention retention = SlotRetention.UNKNOWN;
  private SortedMap<String, Lsn> slots = new TreeMap<>();
  private long promotions;
  private long checkpointedPromotions;
  private Optional<Rejoin.Comparison> lastComparison = Optional.empty();
  private boolean keyMayPass;
  private Optional<Report.FailsafeLeader> failsafeLeader = Optional.empty();
  private Optional<Moment> failsafeAgreedAt = Optional.empty();

  AgentState(CycleChannel channel, Instant wallClock, Moment now) {
    this.channel = channel;
    this.storeRead = new NodeSnapshot.StoreRead(false, wallClock, now);
  }

  CycleChannel channel() {
    return channel;
  }

  /** Applies the reports of other tasks, in the order in which they were sent. */
  void receiveReports() {
    for (var next = channel.nextReport(); next.isPresent(); next = channel.nextReport()) {
      switch (next.get()) {
        case Report.KeyMayPass() -> keyMayPass = true;
        case Report.WalCompared(var result) -> lastComparison = result;
        case Report.StartsUnrepaired() -> divergence.startsUnrepaired();
        case Report.CheckpointWritten(long after) -> checkpointedPromotions = after;
        case Report.FailsafeLeader leader -> failsafeLeader = Optional.of(leader);
      }
    }
  }

  /** Whether the server's WAL is known not to be the leader's. */
  boolean hasDiverged(Observation seen) {
    Optional<StoreView> view = storeIfSeen().filter(_ -> !seen.isStandbyCluster());
    return divergence.holds(seen.fromServer().walComparison(), seen.server().wal(), view);
  }

  private void publish() {
    channel.publish(
        new CycleChannel.Published(
            store, storeReachable(), nameHolder, retention, memory.store().record()));
  }

  // The store.

  /** As last read. */
  StoreView store() {
    return store;
  }

  /** Empty before the first read. */
  Optional<StoreView> storeIfSeen() {
    return Optional.of(store).filter(_ -> storeSeen);
  }

  NodeSnapshot.StoreRead storeRead() {
    return storeRead;
  }

  boolean storeReachable() {
    return storeRead.succeeded();
  }

  /** Until the first read, the copy of the configuration in the data directory applies. */
  void startWith(Map<String, Object> kept) {
    store = StoreView.onlyConfigured(kept);
    configuration = Optional.of(kept);
    publish();
  }

  /**
   * @param sent when the read began
   */
  void storeAnswered(StoreView fresh, Instant wallClock, Moment sent) {
    store = storeReachable() ? fresh.withLastValidValues(store) : fresh;
    storeSeen = true;
    storeRead = new NodeSnapshot.StoreRead(true, wallClock, sent);
    configuration = fresh.configuration().value().or(() -> configuration);
    publish();
  }

  /** The last read stays, with the slot positions that the leader has sent in failsafe mode. */
  void storeFailed(Moment now) {
    storeRead = storeRead.unreachable();
    receiveReports();
    acceptedLeader(now).ifPresent(leader -> store = store.withSlots(leader.slots()));
    publish();
  }

  /**
   * The key {@code config}. If it is absent, its last value: the leader of a standby cluster must
   * not be promoted because the key was lost.
   */
  Optional<Map<String, Object>> configuration() {
    return configuration;
  }

  NameHolder nameHolder() {
    return nameHolder;
  }

  void nameHeldBy(NameHolder holder) {
    nameHolder = holder;
    publish();
  }

  /** Whether an unanswered request may still hand over or release the key. */
  boolean keyMayPass() {
    receiveReports();
    return keyMayPass;
  }

  /** The key has a new revision, so no earlier request can change it. */
  void keyRewritten() {
    keyMayPass = false;
  }

  // The memory of the policy.

  /** Continues from the record that an earlier agent of this node has saved. */
  void startWith(ClusterRecord saved) {
    memory = memory.with(StoreMemory.of(saved));
    publish();
  }

  AgentMemory memory() {
    return memory;
  }

  void remember(Observation seen) {
    memory = MemoryUpdate.after(seen);
    if (seen.storeReachable()) {
      retention = retention.after(seen);
    }
    publish();
  }

  void remember(UnaryOperator<AgentMemory> change) {
    memory = change.apply(memory);
  }

  /** The number of ended jobs whose result is in the memory. */
  long jobsRemembered() {
    return jobsRemembered;
  }

  void rememberEndOfJob(UnaryOperator<AgentMemory> result) {
    jobsRemembered++;
    remember(result);
  }

  // The server.

  SlotRetention retention() {
    return retention;
  }

  /** Slots of absent members: as a leader by this node's own record, otherwise by the leader's. */
  Set<String> retained(StoreView seen, String me, boolean leads) {
    return leads ? retention.absent(seen, me) : seen.status().retainSlots();
  }

  /** The positions from which the server's slots retain WAL. */
  SortedMap<String, Lsn> slots() {
    return slots;
  }

  void slotsKept(SortedMap<String, Lsn> positions) {
    slots = positions;
  }

  long promotions() {
    return promotions;
  }

  void promotionBegins() {
    promotions++;
  }

  /** Whether a checkpoint was written since the last promotion. */
  boolean hasCheckpointAfterPromotion() {
    receiveReports();
    return checkpointedPromotions == promotions;
  }

  /** How the stopped server's WAL compared with its leader's at the last attempt to start it. */
  WalComparison lastComparison() {
    return lastComparison.map(last -> last.in(store)).orElse(WalComparison.UNKNOWN);
  }

  // Failsafe mode.

  /** The leader that this node has recently accepted. */
  Optional<Report.FailsafeLeader> acceptedLeader(Moment now) {
    return failsafeLeader.filter(leader -> now.isBefore(leader.until()));
  }

  /** When the request was sent that all members agreed to; empty unless they did last time. */
  Optional<Moment> failsafeAgreedAt() {
    return failsafeAgreedAt;
  }

  /**
   * @param positions of the members, for their slots
   */
  void failsafeAgreed(Moment sent, SortedMap<String, Lsn> positions) {
    failsafeAgreedAt = Optional.of(sent);
    store = store.withSlots(positions);
    publish();
  }

  void failsafeEnded() {
    failsafeAgreedAt = Optional.empty();
  }
}
