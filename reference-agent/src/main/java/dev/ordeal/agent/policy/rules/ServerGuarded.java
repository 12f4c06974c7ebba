package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Turns the guardian on while the server accepts writes or soon may, and off otherwise. */
final class ServerGuarded extends Rule {
  private static final Set<Job.Kind> GUARDED_JOBS =
      EnumSet.of(
          Job.Kind.START, Job.Kind.PROMOTE, Job.Kind.RESTART, Job.Kind.HAND_OVER, Job.Kind.DEMOTE);

  ServerGuarded() {
    super(
        "server-guarded",
        "Guard a server that accepts writes or soon may, except in maintenance mode. The watchdog"
            + " is not fed while another node is the leader.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    boolean mayWrite =
        seen.server().mayTakeWrites()
            || seen.isPromotionPending()
            || seen.job().filter(job -> GUARDED_JOBS.contains(job.kind())).isPresent();
    if (seen.settings().paused() || !mayWrite) {
      return decide("the server needs no guardian", new Action.ReleaseServer());
    }
    // An agent started beside a running primary leads by its predecessor's lease until it has moved
    // the key; the guardian's deadline follows that lease until then.
    Optional<LeaseId> ofKey = seen.store().leader().map(LeaderKey::lease);
    if (seen.leads() && ofKey.equals(seen.lease().id())) {
      return decide("the server may write", new Action.GuardServer(ofKey.orElseThrow()));
    }
    return seen.otherLeader()
        .flatMap(_ -> decide("another node is the leader", new Action.StopFeedingWatchdog()));
  }
}
