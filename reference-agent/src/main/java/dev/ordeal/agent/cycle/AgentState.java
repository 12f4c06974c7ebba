package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.NameHolder;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.replication.SlotRetention;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state that the agent keeps between cycles. The cycle's task maintains it; other tasks change
 * single fields, each in one write.
 */
final class AgentState {
  volatile AgentMemory memory = AgentMemory.NONE;
  volatile StoreView store = StoreView.EMPTY;
  volatile Optional<Map<String, Object>> configuration = Optional.empty();
  volatile boolean storeSeen;
  volatile boolean storeReachable;
  volatile NameHolder nameHolder = NameHolder.THIS_NODE;
  volatile Instant storeSeenAt;
  volatile Moment storeReadAt;
  final PublishedRole role = new PublishedRole();
  volatile boolean checkpointAfterPromote = true;
  volatile boolean failsafeActive;
  volatile SlotRetention retention = SlotRetention.UNKNOWN;
  volatile SortedMap<String, Lsn> slots = new TreeMap<>();

  /**
   * How the WAL of the stopped server compared with its leader's at the last attempt to start it.
   */
  volatile Optional<Rejoin.Comparison> lastComparison = Optional.empty();

  /** Whether an unanswered request may still hand over or release the key. */
  volatile boolean keyMayPass;

  private volatile Optional<Failsafe> failsafe = Optional.empty();

  AgentState(Instant wallClock, Moment now) {
    storeSeenAt = wallClock;
    storeReadAt = now;
  }

  void remember(Observation seen) {
    memory = MemoryUpdate.after(seen);
    if (seen.storeReachable()) {
      retention = retention.after(seen);
    }
  }

  void remember(Job failed, Job.Failure how, Moment eligibleAgain) {
    memory = MemoryUpdate.afterFailure(memory, failed, how, eligibleAgain);
  }

  /** Slots of absent members: as a leader by this node's own record, otherwise by the leader's. */
  Set<String> retained(StoreView seen, String me, boolean leads) {
    return leads ? retention.absent(seen, me) : seen.status().retainSlots();
  }

  /**
   * Records the leader by failsafe mode; called by a task of the REST API at any time during a
   * cycle.
   */
  void failsafeFrom(String leader, SortedMap<String, Lsn> slots, Moment until) {
    failsafe = Optional.of(new Failsafe(leader, slots, until));
  }

  Optional<String> failsafeLeader(Moment now) {
    return failsafe.filter(known -> now.isBefore(known.until())).map(Failsafe::leader);
  }

  /**
   * Updates the last read of the store with the slot positions that the leader has sent in failsafe
   * mode.
   */
  void storeIsAway(Moment now) {
    failsafe
        .filter(known -> now.isBefore(known.until()))
        .ifPresent(known -> store = store.withSlots(known.slots()));
  }

  private record Failsafe(String leader, SortedMap<String, Lsn> slots, Moment until) {}
}
