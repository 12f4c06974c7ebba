package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Eligibility;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StopMode;
import java.util.Optional;

/** Contract, section 4.4. */
final class ServerStarting extends Rule {
  ServerStarting() {
    super(
        "server-starting",
        "A server that is starting is waited for; a primary not longer than"
            + " primary_start_timeout.");
  }

  @Override
  Optional<Decision> evaluate(Observation seen) {
    if (seen.server().isRunning() || seen.server().isDown()) {
      return Optional.empty();
    }
    if (takesTooLong(seen) && Eligibility.anotherCouldLead(seen)) {
      return decide(
          "demoting self because it takes too long to start",
          new Action.Demote(StopMode.IMMEDIATE, true));
    }
    return decide("postgres is " + seen.server().state().text());
  }

  /**
   * Whether the leader exceeds {@code primary_start_timeout}, so that another fit node should lead.
   */
  static boolean takesTooLong(Observation seen) {
    return seen.isNamedLeader()
        && !seen.settings().paused()
        && seen.memory()
            .server()
            .startedAt()
            .filter(since ->
                since.plus(seen.settings().failover().primaryStartTimeout()).isBefore(seen.now()))
            .isPresent();
  }
}
