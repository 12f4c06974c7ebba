package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.UnfencedLeader;
import java.util.Optional;

/** Deletes the key {@code unfenced} once it no longer applies; see {@link UnfencedLeader}. */
final class LeaderFenced extends Rule {
  LeaderFenced() {
    super(
        "leader-fenced",
        "Once the leader of a maintenance period is guarded again, has stopped or has been"
            + " replaced, let the end of a lease lead to a failover again.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    return seen.store()
        .unfenced()
        .filter(mark -> seen.storeReachable() && isOver(seen, mark))
        .flatMap(
            mark -> decide(mark.name() + " no longer runs unguarded", new Action.ClearUnfenced()));
  }

  private static boolean isOver(Observation seen, UnfencedLeader mark) {
    Optional<Member> leader = seen.store().leaderMember();
    if (leader.isEmpty()) {
      return mark.name().equals(seen.me())
          && seen.hasItsName()
          && seen.job().isEmpty()
          && (seen.server().isDown() || seen.server().isReplica());
    }
    if (!leader.get().name().equals(mark.name())) {
      return true;
    }
    // A later agent of that node, which may be Patroni, shows in its key whether it is paused.
    boolean wasReplaced =
        !leader.get().lease().isNone()
            && !leader.get().lease().equals(mark.lease())
            && !leader.get().written().containsKey("pause");
    return !seen.settings().paused()
        && (seen.isNamedLeader() ? seen.leads() && seen.leaseOfKey().isPresent() : wasReplaced);
  }
}
