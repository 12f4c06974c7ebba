package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Replicas follow a new leader only after its promotion: PostgreSQL starts each connection at the
 * beginning of a WAL segment, so connecting earlier transfers the segment twice. The promotion
 * changes the key {@code history}, which wakes all members. With synchronous replication replicas
 * connect at once, so that the first commit finds its standbys.
 */
public final class LeaderToBePromoted extends Rule {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  LeaderToBePromoted() {
    super(
        "leader-to-be-promoted",
        "Wait up to 1 s for a new leader's promotion before following it, except with synchronous"
            + " replication.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    return waitsUntil(seen).isPresent()
        ? decide(
            "waiting until the new leader "
                + seen.otherLeader().map(Member::name).orElse("")
                + " is promoted")
        : Optional.empty();
  }

  /** Until when this node waits for a new leader's promotion; empty if it does not wait. */
  public static Optional<Moment> waitsUntil(Observation seen) {
    boolean wait =
        !seen.settings().paused() && !seen.settings().isSynchronous() && !seen.isStandbyCluster();
    return since(seen)
        .map(since -> since.plus(TIMEOUT))
        .filter(until -> wait && seen.now().isBefore(until));
  }

  /** When this node first saw the present leader, while that is not promoted yet. */
  public static Optional<Moment> since(Observation seen) {
    StoreView store = seen.store();
    Optional<Member> leader =
        seen.otherLeader()
            .filter(_ -> store.timelines().claim().timeline() > store.timeline())
            .filter(member -> member.role() != MemberRole.PRIMARY);
    boolean isKnown = leader.map(Member::name).equals(seen.memory().lastLeader().name());
    return leader.map(_ ->
        seen.memory().lastLeader().unpromotedSince().filter(_ -> isKnown).orElseGet(seen::now));
  }
}
