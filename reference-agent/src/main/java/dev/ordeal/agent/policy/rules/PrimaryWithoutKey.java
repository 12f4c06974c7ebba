package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.ManualPromotion;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.UnreadableKey;
import java.util.Optional;

final class PrimaryWithoutKey extends Rule {
  PrimaryWithoutKey() {
    super(
        "primary-without-key",
        "If the leader key is free, a running primary acquires it immediately. It is demoted"
            + " instead if the cluster is on a later timeline, another node is a primary, or it was"
            + " promoted manually and may lack acknowledged writes.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (seen.store().leader().isPresent() || !seen.server().isPrimary()) {
      return Optional.empty();
    }
    int mine = seen.server().wal().timeline().orElse(0);
    int clusters =
        seen.store().isUnreadable(UnreadableKey.HISTORY)
            ? Math.max(seen.store().timeline(), seen.store().timelines().claim().timeline())
            : seen.store().timeline();
    if (mine < clusters) {
      return decide(
          "demoting self because my timeline " + mine + " is behind the cluster's " + clusters,
          new Action.Demote(StopMode.IMMEDIATE, false));
    }
    if (wasReplaced(seen, mine)) {
      return decide(
          "demoting self because " + seen.syncForPrimary().leader().orElse("") + " has taken over",
          new Action.Demote(StopMode.IMMEDIATE, false));
    }
    if (seen.answers().stream().anyMatch(PeerAnswer::primary)) {
      return decide(
          "demoting self because another node is primary and I do not have the lock",
          new Action.Demote(StopMode.IMMEDIATE, false));
    }
    if (!seen.settings().paused() && ManualPromotion.mayLackWrites(seen)) {
      return decide(
          "demoting self because I was promoted manually and may lack acknowledged writes",
          new Action.Demote(StopMode.IMMEDIATE, false));
    }
    return decide("acquired session lock as a leader", new Action.TakeLeaderKey());
  }

  /**
   * After a fast failover this server still runs, and its successor may have written no history. In
   * maintenance mode one on a timeline beyond the history was promoted by the operator.
   */
  private static boolean wasReplaced(Observation seen, int timeline) {
    if (seen.settings().paused() && timeline > Math.max(1, seen.store().timeline())) {
      return false;
    }
    return seen.newestTimeline() > timeline
        && seen.syncForPrimary().leader().filter(name -> !name.equals(seen.me())).isPresent();
  }
}
