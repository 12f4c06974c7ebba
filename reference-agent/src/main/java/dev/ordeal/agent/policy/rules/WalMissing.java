package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import java.util.Optional;

/**
 * A leader that was itself cloned has no WAL from before its copy, and any leader removes WAL that
 * no slot holds. A replica that needs such WAL can get it from no member, and it has no data that
 * its leader lacks. A manually promoted server may have begun a timeline with the same number as
 * its leader's. Patroni leaves both cases until an operator reinitializes the member.
 */
final class WalMissing extends Rule {
  WalMissing() {
    super(
        "log-left-behind",
        "A replica whose leader does not have the WAL that it needs next is copied anew, unless"
            + " there is an archive that may have it; always where both have written to a timeline"
            + " of the same number.");
  }

  @Override
  Optional<Decision> evaluate(Observation seen) {
    WalComparison fit = seen.fromServer().walComparison();
    boolean namesake = fit == WalComparison.DUPLICATE_TIMELINE;
    boolean lost = namesake || (fit == WalComparison.WAL_MISSING && !seen.settings().hasArchive());
    Optional<Member> leader = seen.otherLeader().filter(Member::hasAddress);
    if (!lost || !seen.server().isReplica() || seen.settings().paused() || leader.isEmpty()) {
      return Optional.empty();
    }
    String name = leader.get().name();
    return decide(
        namesake
            ? "my timeline and that of " + name + " are two of one number; copying its data anew"
            : name + " does not have the WAL that I need; copying its data anew",
        new Action.Clone(leader.get(), ReplicationSources.upstream(seen)));
  }
}
