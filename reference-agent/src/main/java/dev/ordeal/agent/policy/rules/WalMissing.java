package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Action.ReplaceData.Old;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.names.Lsn;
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
            + " configured, or if both have written different timelines with the same number. Its"
            + " data stays until the copy is complete, or in the second case for good, unless"
            + " remove_data_directory_* is set.");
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
    Action.Clone copy = Reinitialization.copyOfLeader(seen, leader.get());
    boolean mayRemove = seen.settings().rewind().mayRemoveData();
    if (duplicateTimeline) {
      return decide(
          "reinitializing from "
              + name
              + ": its timeline and mine have the same number but different WAL",
          mayRemove ? copy : new Action.ReplaceData(copy, Old.SET_ASIDE));
    }
    // A former upstream says nothing about the WAL that the next one has.
    return ReplicationSources.upstream(seen).equals(seen.server().replication().upstream())
        ? decide(
            "reinitializing from " + name + ": it does not have the WAL that this replica needs",
            new Action.ReplaceData(
                copy,
                mayRemove && anotherReplicaIsAhead(seen)
                    ? Old.MAY_BE_DELETED_FIRST
                    : Old.DELETED_AFTERWARDS))
        : Optional.empty();
  }

  /**
   * Member keys may still say "streaming" when all replicas are left behind at once. Even then the
   * most advanced replica finds none that is ahead.
   */
  private static boolean anotherReplicaIsAhead(Observation seen) {
    Optional<Lsn> mine = seen.server().wal().position();
    return mine.isPresent()
        && seen.store().membersBut(seen.me()).stream()
            .filter(member -> !seen.store().isLeader(member.name()))
            .filter(member -> member.isRunning() && member.isStreaming())
            .flatMap(member -> member.replication().position().stream())
            .anyMatch(position -> position.compareTo(mine.get()) > 0);
  }
}
