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

  /** How long after the start of a ballot or a promotion the store is not asked. */
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final AgentParts parts;
  private final BoundedQuery<Optional<RemainingLease>> query;
  private volatile LeaseId queriedLease = LeaseId.NONE;
  private Optional<Moment> changingSince = Optional.empty();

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
    return answer(store)
        .flatMap(answer -> answer)
        .filter(answer -> answer.lease().equals(lease.get()));
  }

  /**
   * A ballot and a promotion do not depend on the lease, and their cycles follow each other
   * closely.
   */
  private Optional<Optional<RemainingLease>> answer(StoreView store) {
    Moment now = parts.world().monotonic();
    boolean isChanging =
        store.ballot().isPresent()
            || (store.leader().isPresent()
                && store.timelines().claim().timeline() > store.timeline());
    changingSince = isChanging ? changingSince.or(() -> Optional.of(now)) : Optional.empty();
    return changingSince.filter(since -> now.isBefore(since.plus(PAUSE))).isPresent()
        ? query.last()
        : query.latest(LIMIT);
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
