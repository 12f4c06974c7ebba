package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.takeover.Suspicion;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes this node's member key if the store has another value or lease. It compares with the
 * store's present value, not with the last one written: a request that timed out may take effect
 * after a later one.
 *
 * <p>New WAL positions alone are written once per {@code loop_wait}. The leader's position is in
 * the key {@code status}, so its member key repeats it only once per {@code ttl}.
 */
final class MemberKey {
  private static final List<String> POSITIONS =
      List.of("xlog_location", "receive_lsn", "replay_lsn");

  private final PositionPace pace = new PositionPace();
  private final AgentParts parts;
  private final AgentState agentState;
  private final LeaseKeeper keeper;
  private final PendingRequests pending;
  private Optional<NodeSnapshot.ScheduledRestart> reported = Optional.empty();
  private Optional<Moment> postponedUntil = Optional.empty();

  MemberKey(AgentParts parts, AgentState agentState, LeaseKeeper keeper, PendingRequests pending) {
    this.parts = parts;
    this.agentState = agentState;
    this.keeper = keeper;
    this.pending = pending;
  }

  /** The scheduled restart in the last write of the key, whether or not that write succeeded. */
  Optional<NodeSnapshot.ScheduledRestart> scheduledRestart() {
    return reported;
  }

  /** {@code next}, or the earlier moment at which postponed positions are to be written. */
  Moment dueBy(Moment next) {
    return postponedUntil.filter(next::isAfter).orElse(next);
  }

  void write(Observation seen) {
    postponedUntil = Optional.empty();
    Optional<NodeSnapshot.ScheduledRestart> scheduled = pending.scheduled();
    write(seen, scheduled);
    reported = scheduled;
  }

  private void write(Observation seen, Optional<NodeSnapshot.ScheduledRestart> scheduled) {
    Optional<LeaseId> lease = keeper.view().id();
    if (!seen.storeReachable() || !seen.hasItsName() || lease.isEmpty()) {
      return;
    }
    Map<String, Object> value =
        MemberValue.of(
            seen,
            parts.addresses(),
            agentState.channel().role().current(),
            agentState.hasCheckpointAfterPromotion(),
            parts.postgres().pendingRestart(),
            scheduled);
    Optional<Member> there =
        seen.store().member(seen.me()).filter(member -> member.lease().equals(lease.get()));
    if (there.isPresent()
        && (isHeldUp(seen)
            || Suspicion.isUrgent(seen)
            || PlainValues.areSame(value, there.get().written()))) {
      return;
    }
    if (there.filter(member -> differsOnlyInPositions(value, member.written())).isPresent()) {
      postponedUntil = pace.postponedUntil(seen.now(), interval(seen));
      if (postponedUntil.isPresent()) {
        return;
      }
    }
    try {
      parts.dcs().writeMember(seen.me(), value, lease.get());
      pace.written(seen.now());
    } catch (PortFailure e) {
      parts.log().warning(e.getMessage());
    }
  }

  private static Duration interval(Observation seen) {
    DynamicSettings.Timing timing = seen.settings().timing();
    return seen.leads() && seen.server().isPrimary() ? timing.timeToLive() : timing.loopWait();
  }

  /** That a position appears or disappears is a change of state: votes depend on it. */
  private static boolean differsOnlyInPositions(
      Map<String, Object> value, Map<String, Object> stored) {
    return value.keySet().equals(stored.keySet())
        && value.keySet().stream()
            .allMatch(field ->
                POSITIONS.contains(field)
                    || PlainValues.areSame(value.get(field), stored.get(field)));
  }

  /**
   * After an action that waited for the store in vain, a leader has no time for another write: it
   * has to ask the other members by failsafe mode before its lease expires.
   */
  private boolean isHeldUp(Observation seen) {
    return parts
            .world()
            .monotonic()
            .since(seen.now())
            .compareTo(seen.settings().timing().retryTimeout())
        >= 0;
  }
}
