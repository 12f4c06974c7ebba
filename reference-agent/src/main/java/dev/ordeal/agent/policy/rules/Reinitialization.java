package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Observation.CopyOf;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.agent.policy.synchronous.SynchronousStandbyExit;
import dev.ordeal.agent.policy.takeover.Suspicion;
import java.util.Optional;

/** Carries out {@code POST /reinitialize}. */
final class Reinitialization extends Rule {
  Reinitialization() {
    super(
        "reinitialization",
        "On request, reinitialize the data directory of a node that is not the leader. A"
            + " synchronous standby first waits until it is none; if it stays one, it takes a base"
            + " backup of the leader.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!isRequested(seen) || LeaderToBePromoted.waitsUntil(seen).isPresent()) {
      return Optional.empty();
    }
    boolean baseBackup = seen.wanted().reinitialize().filter(CopyOf.LEADER::equals).isPresent();
    if (!baseBackup && SynchronousStandbyExit.delaysCopy(seen)) {
      return Suspicion.exists(seen)
          ? Optional.empty()
          : decide("reinitialize: waiting until this node is no longer a synchronous standby");
    }
    return seen.otherLeader()
        .filter(Member::hasAddress)
        .flatMap(leader ->
            decide(
                "reinitialize in progress",
                baseBackup
                    ? new Action.Clone(leader, ReplicationSources.upstream(seen), true)
                    : copyOfAnyMember(seen, leader)));
  }

  /** A copy of a member with the tag {@code clonefrom}, or else of the leader. */
  static Action.Clone copyOfAnyMember(Observation seen, Member leader) {
    return ReplicationSources.cloneFrom(seen)
        .filter(_ -> !SynchronousStandbyExit.isListed(seen))
        .map(source -> new Action.Clone(source, ReplicationSources.upstream(seen)))
        .orElseGet(() -> copyOfLeader(seen, leader));
  }

  /** By the configured methods, unless they might restore a backup that lacks confirmed commits. */
  static Action.Clone copyOfLeader(Observation seen, Member leader) {
    return new Action.Clone(
        leader, ReplicationSources.upstream(seen), SynchronousStandbyExit.isListed(seen));
  }

  static boolean isRequested(Observation seen) {
    return seen.wanted().reinitialize().isPresent() && !seen.isNamedLeader();
  }
}
