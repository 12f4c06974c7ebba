package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Eligibility;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.agent.policy.synchronous.SynchronousSteps;
import java.util.Optional;

final class ServerDown extends Rule {
  ServerDown() {
    super(
        "server-down",
        "If PostgreSQL is down, start it: as the primary if it was the primary until then,"
            + " otherwise as a replica. After a failed promotion, release the leader key and, if no"
            + " write was accepted, restore the synchronous state.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.server().isDown() && seen.server().data().directory() == Server.DataDirectory.BROKEN) {
      String why = "postgres cannot start: its data directory is unreadable or incomplete";
      return seen.isNamedLeader()
          ? decide("released leader key because " + why, new Action.ReleaseLeaderKey())
          : decide(why);
    }
    if (!seen.server().isDown() || seen.server().data().directory() != Server.DataDirectory.VALID) {
      return Optional.empty();
    }
    if (seen.settings().paused()) {
      return paused(seen);
    }
    if (seen.isNamedLeader()) {
      return leading(seen);
    }
    return rejoin(seen);
  }

  /**
   * A server stopped by an operator stays down; one stopped by this agent for a switchover starts
   * again.
   */
  private Optional<Decision> paused(Observation seen) {
    if (seen.isNamedLeader()) {
      return decide(
          "PAUSE: released leader key because postgres is not running",
          new Action.ReleaseLeaderKey());
    }
    return seen.memory().server().steppedDown() && seen.otherLeader().isPresent()
        ? rejoin(seen)
        : decide("PAUSE: postgres is not running");
  }

  private Optional<Decision> leading(Observation seen) {
    if (seen.memory().failures().start()) {
      return decide(
          "removed leader key after trying and failing to start postgres",
          new Action.ReleaseLeaderKey());
    }
    if (!seen.memory().server().wasPrimary()
        && seen.memory().isOutAfterFailedPromotion(seen.now())) {
      return decide(
          "removed leader key after a failed promotion",
          SynchronousSteps.afterFailedPromotion(seen));
    }
    if (seen.node().watchdogFailed()) {
      return decide(
          "removed leader key because the watchdog could not be activated",
          new Action.ReleaseLeaderKey());
    }
    boolean another = Eligibility.anotherCouldLead(seen);
    // A primary that was stopped to become the standby leader has not failed.
    boolean isDemoted = seen.isStandbyCluster() && !seen.server().data().standbySignal();
    if (seen.settings().failover().primaryStartTimeout().isZero() && another && !isDemoted) {
      return decide(
          "primary is down and another node is eligible; failing over immediately because"
              + " primary_start_timeout is 0",
          new Action.ReleaseLeaderKey());
    }
    if (seen.isStandbyCluster()) {
      return standbyLeader(seen);
    }
    if (seen.memory().server().wasPrimary()
        && !seen.server().data().standbySignal()
        && seen.leads()) {
      return decide("starting primary after failure", new Action.StartAsPrimary());
    }
    return decide(
        "starting as a replica in order to be promoted", new Action.Rejoin(Optional.empty()));
  }

  private Optional<Decision> standbyLeader(Observation seen) {
    return seen.memory()
        .failures()
        .rejoin()
        .flatMap(why -> decide(why + "; removed leader key", new Action.ReleaseLeaderKey()))
        .or(() ->
            decide(
                "starting as a standby leader",
                new Action.Rejoin(ReplicationSources.remote(seen))));
  }

  private Optional<Decision> rejoin(Observation seen) {
    Optional<Member> leader = seen.otherLeader();
    if (leader.isEmpty()) {
      return decide("starting as a secondary", new Action.Rejoin(ReplicationSources.remote(seen)));
    }
    if (seen.memory().failures().rejoin().isPresent()) {
      return again(seen, leader.get());
    }
    return decide(
        "starting as a secondary of " + leader.get().name(),
        new Action.Rejoin(ReplicationSources.upstream(seen)));
  }

  private Optional<Decision> again(Observation seen, Member leader) {
    String why = seen.memory().failures().rejoin().orElse("");
    WalComparison comparison = seen.fromServer().walComparison();
    boolean diverged =
        comparison == WalComparison.DIVERGED || comparison == WalComparison.DUPLICATE_TIMELINE;
    if (diverged && seen.settings().rewind().mayRemoveData()) {
      return decide(
          why + "; reinitializing from " + leader.name(),
          Reinitialization.copyOfLeader(seen, leader));
    }
    return decide(why + "; trying again", new Action.Rejoin(ReplicationSources.upstream(seen)));
  }
}
