package dev.ordeal.agent.store;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.RecordedRenewal;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.store.KeyValueStore.Condition;
import dev.ordeal.agent.store.KeyValueStore.Write;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Writes the key of {@link RecordedRenewal}, unless the store has {@link
 * StoreCapability#LEASE_LEFT} and the renewal is on time. Before the agent learns that its lease
 * holds the leader key, that key has been written after all earlier renewals: by the request that
 * acquired the leader key, or by the read that found it. Replicas write nothing.
 */
final class RenewalRecorder {
  private final KeyValueStore store;
  private final boolean needed;
  private LeaseId current = LeaseId.NONE;
  private Duration timeToLive = Duration.ZERO;
  private boolean mayLead;
  private LeaseId holder = LeaseId.NONE;
  private volatile Optional<String> name = Optional.empty();
  private long changesBegun;
  private long changesEnded;

  RenewalRecorder(KeyValueStore store) {
    this.store = store;
    this.needed = !store.capabilities().contains(StoreCapability.LEASE_LEFT);
  }

  /**
   * @param reliedOn the time to live from which the agent derives its deadlines
   */
  synchronized void granted(LeaseId lease, Duration reliedOn) {
    current = lease;
    timeToLive = reliedOn;
  }

  /** The writes to add to a transaction that puts the leader key under {@code lease}. */
  List<Write> writes(LeaseId lease) {
    return needed ? List.of(renewal(lease)) : List.of();
  }

  private synchronized Write renewal(LeaseId lease) {
    return new Write.Put(
        ClusterKeys.RENEWED, StoreEncoding.renewal(lease, timeToLive), LeaseId.NONE);
  }

  /**
   * Runs a request that changes the leader key.
   *
   * @param lease of this agent that holds the key if the request succeeds, or {@link LeaseId#NONE}
   */
  boolean changeLeaderKey(LeaseId lease, BooleanSupplier request) {
    begin(lease);
    boolean succeeded = false;
    try {
      succeeded = request.getAsBoolean();
      return succeeded;
    } finally {
      end(lease, succeeded);
    }
  }

  private synchronized void begin(LeaseId lease) {
    changesBegun++;
    mayLead = true;
    if (lease.isNone()) {
      holder = LeaseId.NONE;
    }
  }

  private synchronized void end(LeaseId lease, boolean succeeded) {
    changesEnded++;
    if (succeeded) {
      holder = lease;
    }
  }

  /** Records the renewals since an acquisition of unknown age; false if the key is lost. */
  boolean confirm(LeaseId lease, RequestDeadline deadline) {
    return !needed || write(lease, deadline.left());
  }

  /** Call this before a read, for {@link #accepts}. */
  synchronized long beforeRead() {
    return changesEnded;
  }

  /**
   * Takes note of the leader key in a read.
   *
   * @return false if the read is outdated: it shows a key of this agent that is gone by now
   */
  boolean accepts(long beforeRead, Optional<LeaderKey> key, RequestDeadline deadline) {
    key.filter(held -> isCurrent(held.lease())).ifPresent(held -> name = Optional.of(held.name()));
    LeaseId found = key.map(LeaderKey::lease).filter(this::isCurrent).orElse(LeaseId.NONE);
    if (needed && isNewHolder(found)) {
      try {
        if (!write(found, deadline.left())) {
          return false;
        }
      } catch (PortFailure.Refused leaseEnded) {
        return false;
      }
    }
    found(beforeRead, found);
    return true;
  }

  private synchronized boolean isCurrent(LeaseId lease) {
    return lease.equals(current);
  }

  private synchronized boolean isNewHolder(LeaseId found) {
    mayLead = mayLead || !found.isNone();
    return !found.isNone() && !found.equals(holder);
  }

  /** A read that overlaps a change of the leader key may show the state before it. */
  private synchronized void found(long beforeRead, LeaseId found) {
    if (changesBegun != beforeRead) {
      return;
    }
    if (!found.equals(holder)) {
      changesBegun++;
      changesEnded++;
    }
    holder = found;
    mayLead = !found.isNone();
  }

  /** See {@link KeyValueDcs#recordRenewal}. */
  boolean record(LeaseId lease, boolean late, Duration limit) {
    if (!needed && !late) {
      return true;
    }
    boolean held = isHolder(lease);
    if (mayLead() && write(lease, limit)) {
      return true;
    }
    if (held && isHolder(lease)) {
      throw new PortFailure.Refused(
          "could not record the lease renewal: the leader key was deleted or overwritten");
    }
    return false;
  }

  private synchronized boolean mayLead() {
    return mayLead;
  }

  private synchronized boolean isHolder(LeaseId lease) {
    return holder.equals(lease);
  }

  /**
   * A store with {@link StoreCapability#LEASE_LEFT} need not compare leases: a renewal that has
   * just succeeded makes the name suffice.
   */
  private boolean write(LeaseId lease, Duration limit) {
    Optional<Condition> holds =
        needed
            ? Optional.of(new Condition.Under("leader", lease))
            : name.map(mine -> new Condition.Holds("leader", mine));
    return holds
        .filter(it ->
            store
                .transact("record the lease renewal", List.of(it), List.of(renewal(lease)), limit)
                .succeeded())
        .isPresent();
  }
}
