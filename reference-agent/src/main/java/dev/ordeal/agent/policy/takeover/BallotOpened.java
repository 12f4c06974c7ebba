package dev.ordeal.agent.policy.takeover;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

public final class BallotOpened extends Rule {
  public BallotOpened() {
    super(
        "ballot-opened",
        "With fast_failover, a synchronous standby opens a ballot if the primary has not answered"
            + " for half of fast_failover_timeout.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    return Suspicion.of(seen)
        .filter(suspicion ->
            seen.store().ballot().isEmpty() && !seen.now().isBefore(suspicion.opensAt(seen)))
        .flatMap(
            _ -> decide("opening a ballot: the primary does not answer", new Action.OpenBallot()));
  }
}
