package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.election.Switchovers;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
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
    return request(seen).flatMap(request -> answer(seen, request));
  }

  /** What a valid request that is due waits for; the leader does its usual work meanwhile. */
  public static Optional<String> awaited(Observation seen) {
    return request(seen)
        .filter(_ -> seen.server().isPrimary())
        .filter(request -> Switchovers.objection(seen, request).isEmpty())
        .flatMap(request -> {
          List<String> eligible = Switchovers.eligible(seen, request);
          return eligible.isEmpty()
              ? Optional.empty()
              : Switchovers.awaited(seen, request, eligible);
        });
  }

  private static Optional<ManualFailover> request(Observation seen) {
    return seen.dueRequest()
        .filter(_ -> seen.leads() && leadsByServer(seen) && !isMissingFromSync(seen));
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

  private Optional<Decision> answer(Observation seen, ManualFailover request) {
    Optional<String> stale = Switchovers.objection(seen, request);
    if (stale.isPresent()) {
      return decide(stale.get(), new Action.ClearFailover(request.revision()));
    }

    List<String> eligible = Switchovers.eligible(seen, request);
    if (eligible.isEmpty()) {
      return decide(
          "manual failover: no healthy members found, failover is not possible",
          new Action.ClearFailover(request.revision()));
    }
    if (awaited(seen).isPresent()) {
      return Optional.empty();
    }
    return decide(
        "manual failover: demoting myself",
        seen.server().isPrimary() ? new Action.HandOver(eligible) : new Action.ReleaseLeaderKey());
  }
}
