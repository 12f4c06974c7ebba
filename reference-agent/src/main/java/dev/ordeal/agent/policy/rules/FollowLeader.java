package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.agent.policy.synchronous.ExpectedStandbys;
import java.util.Optional;

final class FollowLeader extends Rule {
  FollowLeader() {
    super("following", "A node that is not the leader streams from the leader.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    Optional<Member> leader = seen.otherLeader();
    if (leader.isEmpty()) {
      return Optional.empty();
    }
    String reason =
        "no action. I am ("
            + seen.me()
            + "), a secondary, and following a leader ("
            + leader.get().name()
            + ")";
    if (seen.settings().paused() && seen.server().isPrimary()) {
      return decide("PAUSE: no action. I am (" + seen.me() + "), a primary without the lock");
    }
    if (!leader.get().hasAddress()
        || !seen.server().isReplica()
        || seen.store().ballot().isPresent()) {
      return decide(reason);
    }
    Optional<Upstream> wanted = ReplicationSources.upstream(seen);
    return wanted.equals(seen.server().replication().upstream())
        ? decide(reason, ExpectedStandbys.onStandby(seen))
        : decide(
            "changing the replication source to "
                + wanted.map(Upstream::name).orElse("none")
                + ", was "
                + seen.server().replication().upstream().map(Upstream::name).orElse("none"),
            new Action.Follow(wanted));
  }
}
