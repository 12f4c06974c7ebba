package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Election;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Contract, section 4.2. What makes a node the healthiest is in {@link Election}. */
final class LeaderRace implements Rule {
  @Override
  public String name() {
    return "leader-race";
  }

  @Override
  public String sentence() {
    return "Where the leader key is free, the healthiest replica takes it and is promoted; in a"
        + " standby cluster it follows the remote primary.";
  }

  @Override
  public Optional<Decision> opinion(Observation seen) {
    if (seen.store().leader().isPresent() || !seen.server().isReplica()) {
      return silent();
    }
    Optional<String> failsafe =
        seen.fromPeers().failsafeLeader().filter(leader -> !hasStopped(seen, leader));
    if (failsafe.isPresent()) {
      return say(
          "no action. I am ("
              + seen.me()
              + "), a secondary, and "
              + failsafe.get()
              + " leads by failsafe mode");
    }
    Optional<String> against = Election.against(seen);
    if (against.isPresent()) {
      return say(against.get());
    }
    if (seen.isStandbyCluster()) {
      return say(
          "promoted self to a standby leader by acquiring session lock",
          StandbyLeader.takingOver(seen));
    }
    List<Action> actions = new ArrayList<>(List.of(new Action.TakeLeaderKey()));
    actions.addAll(Promotion.actions(seen));
    return say("promoted self to leader by acquiring session lock", actions);
  }

  /** As after a switchover soon after the store came back: what it told before counts no more. */
  private static boolean hasStopped(Observation seen, String failsafeLeader) {
    return seen.answer(failsafeLeader).filter(PeerAnswer::isReplica).isPresent();
  }
}
