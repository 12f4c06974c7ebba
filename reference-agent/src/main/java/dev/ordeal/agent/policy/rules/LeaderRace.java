package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.CatchUp;
import dev.ordeal.agent.policy.election.Election;
import dev.ordeal.agent.policy.election.Votes;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What makes a node the healthiest is in {@link Election}. */
final class LeaderRace extends Rule {
  LeaderRace() {
    super(
        "leader-race",
        "If the leader key is free, the healthiest replica acquires it and is promoted. In a"
            + " standby cluster it follows the remote primary instead. If the replica with the most"
            + " WAL does not take the key, the others stream that WAL from it.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.store().leader().isPresent() || !seen.server().isReplica()) {
      return Optional.empty();
    }
    Optional<String> failsafe =
        seen.fromPeers().failsafeLeader().filter(leader -> !hasStopped(seen, leader));
    if (failsafe.isPresent()) {
      return decide(
          "no action. I am ("
              + seen.me()
              + "), a secondary, and "
              + failsafe.get()
              + " is the leader in failsafe mode");
    }
    Optional<String> objection = Election.objection(seen);
    if (objection.isPresent()) {
      return CatchUp.source(seen)
          .filter(source ->
              seen.server().replication().upstream().filter(source::sameServerAs).isEmpty())
          .flatMap(source ->
              decide(
                  objection.get() + "; streaming the missing WAL from " + source.name(),
                  new Action.Follow(Optional.of(source))))
          .or(() -> decide(objection.get()));
    }
    if (seen.isStandbyCluster()) {
      return decide(
          "promoted self to a standby leader by acquiring session lock",
          StandbyLeader.takingOver(seen));
    }
    List<Action> actions = new ArrayList<>(List.of(new Action.TakeLeaderKey()));
    actions.addAll(Promotion.actions(seen));
    return decide("promoted self to leader by acquiring session lock", actions);
  }

  /**
   * As after a switchover soon after the store came back: its earlier failsafe request no longer
   * counts. Its role alone does not show that: a server that is being stopped may still commit.
   * Votes may be older than its answer, and so than its last commit; its own position is not.
   */
  private static boolean hasStopped(Observation seen, String failsafeLeader) {
    return seen.answer(failsafeLeader)
        .filter(PeerAnswer::isReplica)
        .filter(answer -> !Votes.areNeeded(seen) || Election.hasWalOf(seen, answer))
        .isPresent();
  }
}
