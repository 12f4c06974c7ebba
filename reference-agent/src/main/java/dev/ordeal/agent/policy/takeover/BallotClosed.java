package dev.ordeal.agent.policy.takeover;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.BallotMemory;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

/** Closing is always safe. A leader whose server is down restarts it or releases the key itself. */
public final class BallotClosed extends Rule {
  public BallotClosed() {
    super(
        "ballot-closed",
        "The leader closes a ballot unless its server hangs. Any other member closes it if the"
            + " primary answers, or fast failover is not available.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    return seen.storeReachable() && seen.store().ballot().isPresent()
        ? reason(seen)
            .flatMap(why -> decide("closing the ballot: " + why, new Action.CloseBallot()))
        : Optional.empty();
  }

  private static Optional<String> reason(Observation seen) {
    if (!FastFailover.isAvailable(seen)) {
      return FastFailover.obstacle(seen).or(() -> Optional.of("fast_failover is off"));
    }
    if (seen.isNamedLeader()) {
      return Optional.of("this leader is alive")
          .filter(_ -> seen.fromServer().silentSince().queries().isEmpty());
    }
    return BallotMemory.after(seen)
        .openSince()
        .flatMap(opened -> seen.fromPeers().leaderContact().answered().filter(opened::isBefore))
        .map(_ -> "the primary answers");
  }
}
