package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import java.util.Optional;

/** Contract, section 4.7. */
final class FollowLeader implements Rule {
  @Override
  public String name() {
    return "following";
  }

  @Override
  public String sentence() {
    return "A node that does not lead streams from the leader.";
  }

  @Override
  public Optional<Decision> opinion(Observation seen) {
    Optional<Member> leader = seen.otherLeader();
    if (leader.isEmpty()) {
      return silent();
    }
    String reason =
        "no action. I am ("
            + seen.me()
            + "), a secondary, and following a leader ("
            + leader.get().name()
            + ")";
    if (seen.settings().paused() && seen.server().isPrimary()) {
      return say("PAUSE: no action. I am (" + seen.me() + "), a primary without the lock");
    }
    if (!leader.get().hasAddress() || !seen.server().isReplica()) {
      return say(reason);
    }
    Optional<Upstream> wanted = ReplicationSources.upstream(seen);
    return wanted.equals(seen.server().replication().upstream())
        ? say(reason)
        : say(
            "following "
                + wanted.map(Upstream::name).orElse("no member")
                + ", not "
                + seen.server().replication().upstream().map(Upstream::name).orElse("no member"),
            new Action.Follow(wanted));
  }
}
