package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Eligibility;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StopMode;
import java.util.Optional;

final class ServerStarting extends Rule {
  ServerStarting() {
    super(
        "server-starting",
        "Wait while PostgreSQL is starting. A primary fails over after primary_start_timeout if"
            + " another node is eligible.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.server().isRunning() || seen.server().isDown()) {
      return Optional.empty();
    }
    if (takesTooLong(seen) && Eligibility.anotherCouldLead(seen)) {
      return decide(
          "demoting self because postgres did not start within primary_start_timeout",
          new Action.Demote(StopMode.IMMEDIATE, true));
    }
    Optional<String> why = seen.fromServer().silentSince().impairment().map(Impairment::reason);
    return decide("postgres is " + seen.server().state().text() + why.map("; "::concat).orElse(""));
  }

  /**
   * Whether the leader exceeds {@code primary_start_timeout}, so that another eligible node should
   * lead.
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
