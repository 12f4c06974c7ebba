package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Switchovers;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.SyncState;
import java.util.List;
import java.util.Optional;

public final class HandoverInProgress extends Rule {
  HandoverInProgress() {
    super(
        "handing-over",
        "On a switchover or failover request, transfer leadership to an eligible node, if there is"
            + " one.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!seen.leads() || !leadsByServer(seen) || isMissingFromSync(seen)) {
      return Optional.empty();
    }
    return seen.store().failover().flatMap(request -> answer(seen, request));
  }

  /** Whether the server runs in a leader's role: as primary, or as replica in a standby cluster. */
  public static boolean leadsByServer(Observation seen) {
    return seen.server().isPrimary() || seen.isStandbyCluster() && seen.server().isReplica();
  }

  /** A manually promoted leader writes the key first, or it could not be elected again. */
  private static boolean isMissingFromSync(Observation seen) {
    return seen.settings().isSynchronous()
        && seen.server().isPrimary()
        && seen.store().sync().leader().filter(name -> !name.equals(seen.me())).isPresent();
  }

  /** Then only a candidate that receives the rest of its WAL can be elected. */
  private static boolean isOnlyVoter(Observation seen) {
    SyncState sync = seen.store().sync();
    return seen.settings().isQuorum() && sync.exists() && sync.standbys().isEmpty();
  }

  private Optional<Decision> answer(Observation seen, ManualFailover request) {
    Optional<String> stale = Switchovers.objection(seen, request);
    if (stale.isPresent()) {
      return decide(stale.get(), new Action.ClearFailover(request.revision()));
    }
    if (!Switchovers.isDue(seen, request)) {
      return Optional.empty();
    }
    List<String> eligible = Switchovers.eligible(seen, request);
    if (eligible.isEmpty()) {
      return decide(
          "manual failover: no healthy members found, failover is not possible",
          new Action.ClearFailover(request.revision()));
    }
    if ((request.isSwitchover() || isOnlyVoter(seen))
        && seen.server().isPrimary()
        && !Switchovers.anyStreams(seen, eligible)) {
      return Optional.empty();
    }
    return decide(
        "manual failover: demoting myself",
        seen.server().isPrimary() ? new Action.HandOver(eligible) : new Action.ReleaseLeaderKey());
  }
}
