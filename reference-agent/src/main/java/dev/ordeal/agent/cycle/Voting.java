package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Ballot;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;

/** Carries out the actions on a ballot. Each method returns whether the store has accepted it. */
record Voting(AgentParts parts) {
  /** The cycle waits so long for replay; the next one tries again. */
  private static final Duration RECEIVER_STOP = Duration.ofSeconds(1);

  private static final Duration USUAL_WRITE = Duration.ofMillis(100);

  boolean open(Observation seen) {
    return parts.dcs().openBallot(seen.store().leader().orElseThrow());
  }

  /**
   * Waits only briefly. If the store's leader has failed together with the primary, it loses this
   * request, whereas the read of the next cycle ends with its election.
   */
  void openInBackground(Observation seen, TaskGroup group) {
    Runnable open =
        () -> {
          try {
            open(seen);
          } catch (PortFailure e) {
            parts.log().warning(e.getMessage());
          }
        };
    group.spawn("open a ballot", open).join(USUAL_WRITE);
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
