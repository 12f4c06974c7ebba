package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import java.time.Duration;

/** Carries out the actions on a ballot. Each method returns whether the store has accepted it. */
record Voting(AgentParts parts) {
  /** The cycle waits so long for replay; the next one tries again. */
  private static final Duration RECEIVER_STOP = Duration.ofSeconds(1);

  boolean open(Observation seen) {
    return parts.dcs().openBallot(seen.store().leader().orElseThrow());
  }

  boolean vote(Observation seen, long priority) {
    Server.Wal end = parts.postgres().disconnect(RECEIVER_STOP);
    Ballot.Vote vote =
        end.timeline()
            .flatMap(timeline ->
                end.position().map(position -> new Ballot.Vote(timeline, position, priority)))
            .orElseThrow(() ->
                new PortFailure.Refused(
                    "could not vote: the end of this standby's WAL is unknown"));
    StoreView store = seen.store();
    return parts
        .dcs()
        .vote(store.ballot().orElseThrow(), seen.me(), vote, store.leader().orElseThrow());
  }

  boolean close(Observation seen, Decision decision) {
    parts.log().info(decision.reason() + " [" + decision.rule() + "]");
    parts.dcs().closeBallot(seen.store().ballot().orElseThrow());
    return true;
  }
}
