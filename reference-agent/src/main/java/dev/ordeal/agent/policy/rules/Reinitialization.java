package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Observation.CopyOf;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import java.util.Optional;

/** Carries out {@code POST /reinitialize}. */
final class Reinitialization extends Rule {
  Reinitialization() {
    super(
        "reinitialization",
        "On request, reinitialize the data directory of a node that is not the leader.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!isRequested(seen) || LeaderToBePromoted.waitsUntil(seen).isPresent()) {
      return Optional.empty();
    }
    boolean fromLeader = seen.wanted().reinitialize().filter(CopyOf.LEADER::equals).isPresent();
    Optional<Member> offered = fromLeader ? Optional.empty() : ReplicationSources.cloneFrom(seen);
    return seen.otherLeader()
        .filter(Member::hasAddress)
        .flatMap(leader ->
            decide(
                "reinitialize in progress",
                new Action.Clone(
                    offered.orElse(leader), ReplicationSources.upstream(seen), fromLeader)));
  }

  static boolean isRequested(Observation seen) {
    return seen.wanted().reinitialize().isPresent() && !seen.isNamedLeader();
  }
}
