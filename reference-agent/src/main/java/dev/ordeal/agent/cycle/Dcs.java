package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.Epoch;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.RemainingLease;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineClaim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The configuration store (DCS) with Patroni's keys. Every method ends within the limit set by
 * {@link #useTiming} and throws {@link PortFailure.Unavailable} if the answer does not arrive in
 * time; the request may have taken effect.
 *
 * <p>Every store guarantees that reads and writes are atomic and linearizable, that the revision of
 * a key grows with each write until the store is restored or replaced, and that the keys under a
 * lease end with it. No store guarantees that a lease lasts for its time to live. Everything else
 * is a {@link StoreCapability}.
 */
public interface Dcs {

  /** Constant; does not contact the store. */
  Set<StoreCapability> capabilities();

  /**
   * Sets the limits of operations.
   *
   * @param retryTimeout for everything except renewals
   * @param renewal for one renewal of the lease, including attempts at all members of the store
   */
  void useTiming(Duration retryTimeout, Duration renewal);

  /** Reads all keys of the cluster at one instant, confirmed by a majority of the store. */
  StoreView read();

  /** Grants a new lease. The store may make it shorter or longer than requested. */
  Lease grantLease(Duration timeToLive);

  /** Renews a lease; false if it no longer exists. */
  boolean renewLease(LeaseId lease);

  /**
   * Makes the renewal that has just succeeded known to the other members. With {@link
   * StoreCapability#LEASE_LEFT} they can ask for it, so this does nothing and returns true unless
   * it is late.
   *
   * @param late see {@link RemainingLease#lateAfter}
   * @return false if the lease does not hold the leader key; the renewal must then not extend the
   *     deadline of a server that accepts writes
   * @throws PortFailure.Refused if the lease has lost the leader key, and no read has shown that
   *     yet
   */
  boolean recordRenewal(LeaseId lease, boolean late);

  /**
   * Minimum remaining time of a lease without a renewal, counted from the sending of this query, in
   * whole seconds; empty if the lease does not exist. Only with {@link StoreCapability#LEASE_LEFT}.
   */
  Optional<Duration> leaseLeft(LeaseId lease);

  /**
   * Creates the leader key; false if it exists or a timeline has been claimed since {@code seen}: a
   * delayed request must not succeed after a leader that its sender does not know.
   */
  boolean takeLeaderKey(String name, LeaseId lease, TimelineClaim seen);

  /**
   * As {@link #takeLeaderKey}, for a replica that is to be promoted: {@code claim} is written in
   * the same request. Also false if the key has been taken or released, or {@code sync} written
   * since {@code seen}: the former primary may have led again, without a new timeline, and
   * acknowledged writes.
   */
  boolean takeLeaderKeyToBePromoted(
      StoreView seen, String name, LeaseId lease, TimelineClaim claim);

  /**
   * Overwrites a leader key that a restored store has brought back; false if it has been written,
   * or a timeline has been claimed, since {@code outdated} and {@code seen} were read.
   */
  boolean replaceLeaderKey(LeaderKey outdated, String name, LeaseId lease, TimelineClaim seen);

  /**
   * Creates {@code ballot} under the lease of {@code leader}; false if it exists or the leader key
   * has changed. Only with {@link StoreCapability#HANDOVER} and {@link
   * StoreCapability#SHARED_REVISIONS}.
   */
  boolean openBallot(LeaderKey leader);

  /** Writes {@code votes/<name>} under the same lease; false if {@code ballot} has been closed. */
  boolean vote(Ballot ballot, String name, Ballot.Vote vote, LeaderKey leader);

  /** Deletes the key {@code ballot}, if it exists, and the known votes of {@code ballot}. */
  void closeBallot(Ballot ballot);

  /**
   * Replaces another member's leader key. The same request writes {@code claim} and {@code sync},
   * and deletes {@code ballot}.
   *
   * @return false if one of these keys or {@code config} has changed since {@code seen}
   */
  boolean takeOver(StoreView seen, String name, LeaseId lease, TimelineClaim claim, SyncState sync);

  /** Moves the leader key to {@code lease} if it names {@code name} already. */
  boolean moveLeaderKey(String name, LeaseId lease);

  /**
   * Releases the leader key, unless it was written since {@code held}, together with the status,
   * then at once creates it with the name and lease of member {@code to} and claims a timeline for
   * that member. This spares {@code to} an election. Only with {@link StoreCapability#HANDOVER}.
   *
   * @param to as last read; if its lease has ended since, the key stays free
   * @return whether {@code to} holds the key; false if the key was written since {@code held} and
   *     is still held, or if another member took the released key first
   */
  boolean handLeaderKey(LeaderKey held, Member to, ClusterStatus status, TimelineClaim claim);

  /**
   * Deletes the leader key if it names {@code name}; false if it does not. An unanswered request
   * may still take effect until the key is rewritten.
   */
  boolean releaseLeaderKey(String name);

  /** Writes {@code members/<name>} under the lease. */
  void writeMember(String name, Map<String, Object> value, LeaseId lease);

  /** Creates {@code initialize}, in the name of a node; false when it exists. */
  boolean createInitialize(String name, String value);

  /**
   * Writes the system identifier to {@code initialize}.
   *
   * @throws PortFailure.Refused if the key holds another system identifier, or has just changed
   */
  void writeInitialize(String value);

  /** Deletes {@code initialize} after a failed bootstrap, if the node {@code name} created it. */
  void deleteInitialize(String name);

  /** Replaces {@code config} where its revision is still {@code revision}; 0 creates it. */
  boolean replaceConfiguration(Map<String, Object> configuration, long revision);

  /** Overwrites {@code config}. */
  void writeConfiguration(Map<String, Object> configuration);

  /** Writes the key {@code failover}, with Patroni's fields; an empty map clears it. */
  void writeFailover(Map<String, Object> request);

  /** Clears {@code failover} where its revision is still {@code revision}. */
  boolean clearFailover(long revision);

  /** Writes {@code status}, while {@code leader} holds the leader key. */
  boolean writeStatus(ClusterStatus status, String leader);

  /** Writes {@code failsafe}, while {@code leader} holds the leader key. */
  boolean writeFailsafe(Map<String, String> addresses, String leader);

  /** Writes {@code history}, while {@code leader} holds the leader key. */
  boolean writeHistory(List<HistoryLine> lines, String leader);

  /**
   * Writes {@code timeline} where its revision is still that of {@code claim}, 0 meaning that it is
   * absent, and {@code leader} holds the leader key.
   */
  boolean claimTimeline(TimelineClaim claim, String leader);

  /**
   * Writes {@code sync} where its revision is still that of {@code state}, 0 meaning that it is
   * absent, and {@code leader} holds the leader key.
   *
   * @return the new revision; empty when it was not written
   */
  OptionalLong writeSync(SyncState state, String leader);

  /**
   * Deletes {@code sync} where its revision is still {@code revision} and {@code leader} holds the
   * leader key.
   */
  boolean deleteSync(long revision, String leader);

  /**
   * Writes {@code epoch} where its revision is still that of {@code next}, and {@code leader} holds
   * the leader key.
   */
  boolean beginEpoch(Epoch next, String leader);

  /**
   * Writes {@code unfenced} where the leader key is still {@code held}. Releasing that key deletes
   * it.
   */
  boolean markUnfenced(LeaderKey held);

  /** Deletes {@code unfenced} where that key and {@code config} are still as in {@code seen}. */
  boolean clearUnfenced(StoreView seen);

  /**
   * Calls {@code onChange} for every change of a key of the cluster, with the key's name below the
   * cluster's prefix; with an empty name if the watch was interrupted and changes may have been
   * missed. Changes of member keys need not be reported. {@code onChange} only puts into a mailbox.
   */
  void watch(java.util.function.Consumer<String> onChange);
}
