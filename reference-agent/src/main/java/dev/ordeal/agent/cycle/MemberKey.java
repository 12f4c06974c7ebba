package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.takeover.Suspicion;
import java.util.Map;
import java.util.Optional;

/**
 * Writes this node's member key if the store has another value or lease. It compares with the
 * store's present value, not with the last one written: a request that timed out may take effect
 * after a later one.
 */
final class MemberKey {
  private final AgentParts parts;
  private final AgentState agentState;
  private final LeaseKeeper keeper;
  private final PendingRequests pending;
  private Optional<NodeSnapshot.ScheduledRestart> reported = Optional.empty();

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

  void write(Observation seen) {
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
    try {
      parts.dcs().writeMember(seen.me(), value, lease.get());
    } catch (PortFailure e) {
      parts.log().warning(e.getMessage());
    }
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
