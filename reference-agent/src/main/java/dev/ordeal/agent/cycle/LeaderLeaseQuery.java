package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.RemainingLease;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Optional;

/**
 * Asks the store for the remaining time of another leader's lease. The cycle waits only briefly: a
 * late answer serves the next cycle, since it counts from the sending of the query.
 */
final class LeaderLeaseQuery {
  private static final Duration LIMIT = Duration.ofMillis(100);

  /** How long after the start of a ballot the store is not asked. */
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final AgentParts parts;
  private final BoundedQuery<Optional<RemainingLease>> query;
  private volatile LeaseId queriedLease = LeaseId.NONE;
  private Optional<Moment> ballotSince = Optional.empty();

  LeaderLeaseQuery(AgentParts parts, TaskGroup group) {
    this.parts = parts;
    this.query = new BoundedQuery<>(group, "query the leader's lease", this::ask);
  }

  /**
   * The store's answer; empty without another leader, without an answer, or if the store cannot
   * tell.
   *
   * @param store as just read
   * @param before lease of the former leader, which may still write although the key is free
   */
  Optional<RemainingLease> poll(StoreView store, Optional<LeaseId> before) {
    Optional<LeaseId> present =
        store
            .leader()
            .filter(key -> !key.name().equals(parts.identity().name()))
            .map(LeaderKey::lease);
    Optional<LeaseId> lease =
        (store.leader().isEmpty() ? before : present).filter(id -> !id.isNone());
    if (lease.isEmpty() || !parts.dcs().capabilities().contains(StoreCapability.LEASE_LEFT)) {
      return Optional.empty();
    }
    queriedLease = lease.get();
    return lastDuringBallot(store, lease.get())
        .or(() -> query.latest(LIMIT).flatMap(answer -> answer))
        .filter(answer -> answer.lease().equals(lease.get()));
  }

  /** A ballot does not depend on the lease, and its cycles follow each other closely. */
  private Optional<RemainingLease> lastDuringBallot(StoreView store, LeaseId lease) {
    Moment now = parts.world().monotonic();
    Moment since = ballotSince.orElse(now);
    ballotSince = store.ballot().map(_ -> since);
    return ballotSince
        .filter(_ -> now.isBefore(since.plus(PAUSE)))
        .flatMap(_ -> query.last())
        .flatMap(answer -> answer)
        .filter(answer -> answer.lease().equals(lease));
  }

  private Optional<RemainingLease> ask() {
    LeaseId lease = queriedLease;
    Moment sent = parts.world().monotonic();
    try {
      Optional<Duration> left = parts.dcs().leaseLeft(lease);
      Moment answered = parts.world().monotonic();
      return left.map(seconds -> RemainingLease.ofAnswer(lease, seconds, sent, answered));
    } catch (PortFailure e) {
      return Optional.empty();
    }
  }
}
