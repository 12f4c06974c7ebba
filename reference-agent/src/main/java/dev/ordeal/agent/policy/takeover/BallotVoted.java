package dev.ordeal.agent.policy.takeover;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

/** No job may run: it could connect the server by a decision from before the ballot. */
public final class BallotVoted extends Rule {
  public BallotVoted() {
    super(
        "ballot-voted",
        "If the primary stays silent and nobody closes the ballot, stop the WAL receiver, and then"
            + " vote with the end of the WAL.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    boolean isMissing =
        seen.store().ballot().filter(ballot -> !ballot.votes().containsKey(seen.me())).isPresent();
    return Suspicion.of(seen)
        .filter(suspicion ->
            isMissing && seen.job().isEmpty() && !seen.now().isBefore(suspicion.votesAt(seen)))
        .flatMap(_ ->
            decide(
                "voting to replace the leader: it has not closed the ballot",
                new Action.Vote(priority(seen))));
  }

  private static long priority(Observation seen) {
    return BallotWon.isAble(seen) ? Math.max(1, seen.tags().failoverPriority()) : 0;
  }
}
