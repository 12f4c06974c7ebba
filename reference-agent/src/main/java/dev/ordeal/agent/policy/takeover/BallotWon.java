package dev.ordeal.agent.policy.takeover;

import dev.ordeal.agent.policy.election.Election;
import dev.ordeal.agent.policy.election.ManualPromotion;
import dev.ordeal.agent.policy.election.Switchovers;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.BallotMemory;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.synchronous.SynchronousSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

public final class BallotWon extends Rule {
  /** After so many timeouts the best voter has failed too, and any other winner goes ahead. */
  private static final int HEAD_START = 3;

  public BallotWon() {
    super(
        "ballot-won",
        "With votes from more than quorum of the standbys in sync, the one with the most WAL"
            + " replaces the leader key and is promoted.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.store().ballot().filter(ballot -> hasWon(seen, ballot)).isEmpty()) {
      return Optional.empty();
    }
    List<Action> actions =
        new ArrayList<>(
            List.of(
                new Action.TakeOver(SynchronousSteps.keyBeforePromotion(seen)),
                SynchronousSteps.namesBeforePromotion(seen),
                new Action.Promote()));
    actions.addAll(Switchovers.clearRequest(seen));
    return decide("promoted self to leader by the votes of the standbys", actions);
  }

  private static boolean hasWon(Observation seen, Ballot ballot) {
    // A store that is restored from a snapshot may bring back a ballot that was closed.
    boolean standsByItsVote =
        Suspicion.of(seen).isPresent() && seen.server().replication().upstream().isEmpty();
    if (!standsByItsVote || !isAble(seen) || !hasWalOfItsVote(seen, ballot)) {
      return false;
    }
    int place = Tally.winners(ballot, seen.store().sync()).indexOf(seen.me());
    return place == 0 || (place > 0 && isOverdue(seen));
  }

  /** Whether this node could lead, by the conditions of any election. */
  static boolean isAble(Observation seen) {
    return seen.server().isReplica()
        && !seen.server().data().diskFull()
        && !seen.wanted().stop()
        && !ManualPromotion.isOn(seen, seen.server().wal().timeline())
        && Election.ownObjection(seen).isEmpty();
  }

  /** Its data directory may have been replaced since it voted. */
  private static boolean hasWalOfItsVote(Observation seen, Ballot ballot) {
    Server.Wal wal = seen.server().wal();
    return Optional.ofNullable(ballot.votes().get(seen.me()))
        .filter(vote -> wal.timeline().equals(Optional.of(vote.timeline())))
        .flatMap(vote -> wal.position().filter(end -> end.compareTo(vote.position()) >= 0))
        .isPresent();
  }

  private static boolean isOverdue(Observation seen) {
    return BallotMemory.after(seen)
        .openSince()
        .flatMap(opened ->
            FastFailover.timeout(seen)
                .map(timeout -> opened.plus(timeout.multipliedBy(HEAD_START))))
        .filter(seen.now()::isAfter)
        .isPresent();
  }
}
