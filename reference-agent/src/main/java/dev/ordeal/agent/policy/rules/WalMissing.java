package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.WalComparison;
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
        "Reinitialize a replica if the leader no longer has the WAL that it needs and no archive is"
            + " configured, or if both have written different timelines with the same number.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    WalComparison comparison = seen.fromServer().walComparison();
    boolean duplicateTimeline = comparison == WalComparison.DUPLICATE_TIMELINE;
    boolean lost =
        duplicateTimeline
            || (comparison == WalComparison.WAL_MISSING && !seen.settings().hasArchive());
    Optional<Member> leader = seen.otherLeader().filter(Member::hasAddress);
    if (!lost || !seen.server().isReplica() || seen.settings().paused() || leader.isEmpty()) {
      return Optional.empty();
    }
    String name = leader.get().name();
    return decide(
        duplicateTimeline
            ? "reinitializing from "
                + name
                + ": its timeline and mine have the same number but different WAL"
            : "reinitializing from " + name + ": it does not have the WAL that this replica needs",
        Reinitialization.copyOfLeader(seen, leader.get()));
  }
}
