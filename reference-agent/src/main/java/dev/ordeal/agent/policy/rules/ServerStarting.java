package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Eligibility;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StopMode;
import java.time.Duration;
import java.util.Optional;

final class ServerStarting extends Rule {
  ServerStarting() {
    super(
        "server-starting",
        "Wait while PostgreSQL is starting. A primary fails over after primary_start_timeout if"
            + " another node is eligible, or after primary_health_timeout if it cannot serve and a"
            + " healthy node is eligible.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.server().isRunning() || seen.server().isDown()) {
      return Optional.empty();
    }
    Optional<Impairment> fault = fault(seen);
    if (fault.isPresent() && ServerSilent.anotherCouldServe(seen)) {
      return decide(
          "demoting self because " + fault.get().reason(),
          new Action.Demote(StopMode.IMMEDIATE, true));
    }
    if (exceedsStartTimeout(seen) && Eligibility.anotherCouldLead(seen)) {
      return decide(
          "demoting self because postgres did not start within primary_start_timeout",
          new Action.Demote(StopMode.IMMEDIATE, true));
    }
    Optional<String> why = seen.fromServer().silentSince().impairment().map(Impairment::reason);
    return decide("postgres is " + seen.server().state().text() + why.map("; "::concat).orElse(""));
  }

  /** Whether the leader's start has exceeded a limit, so that another node should lead. */
  static boolean takesTooLong(Observation seen) {
    return exceedsStartTimeout(seen) || fault(seen).isPresent();
  }

  private static Optional<Impairment> fault(Observation seen) {
    return ServerSilent.overdue(seen)
        .filter(_ -> seen.isNamedLeader() && !seen.settings().paused());
  }

  /**
   * A server that refuses the agent's login, and does so promptly, has started. With synchronous
   * replication it cannot stay, since nobody would replace a failed standby.
   */
  private static boolean exceedsStartTimeout(Observation seen) {
    Duration timeout =
        seen.job()
            .flatMap(Job::startTimeout)
            .orElse(seen.settings().failover().primaryStartTimeout());
    return seen.isNamedLeader()
        && !seen.settings().paused()
        && !(seen.server().acceptsWrites()
            && !seen.settings().isSynchronous()
            && seen.fromServer().silentSince().queries().isEmpty())
        && seen.memory()
            .server()
            .startedAt()
            .filter(since -> since.plus(timeout).isBefore(seen.now()))
            .isPresent();
  }
}
