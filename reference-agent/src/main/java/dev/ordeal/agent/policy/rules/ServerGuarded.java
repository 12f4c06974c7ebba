package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.UnfencedLeader;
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
            + " is not fed while another node is the leader, and a standby is then killed if it"
            + " is promoted.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    boolean mayWrite =
        seen.server().mayTakeWrites()
            || seen.isPromotionPending()
            || seen.job().filter(job -> GUARDED_JOBS.contains(job.kind())).isPresent();
    if (seen.settings().paused() && mayWrite && seen.otherLeader().isEmpty()) {
      return inMaintenance(seen);
    }
    if (seen.settings().paused() || !mayWrite) {
      return follows(seen)
          ? decide(
              "the server must stay a standby",
              new Action.ReleaseServer(),
              new Action.ForbidPromotion())
          : decide("the server needs no guardian", new Action.ReleaseServer());
    }
    Optional<LeaseId> lease = seen.leaseOfKey().filter(_ -> seen.leads());
    if (lease.isPresent()) {
      return decide("the server may write", new Action.GuardServer(lease.get()));
    }
    return seen.otherLeader()
        .flatMap(_ -> decide("another node is the leader", new Action.StopFeedingWatchdog()));
  }

  /** The guardian stays as it is until the store warns the other members. */
  private Optional<Decision> inMaintenance(Observation seen) {
    Optional<UnfencedLeader> mark =
        seen.store().unfenced().filter(it -> it.name().equals(seen.me()));
    boolean isCurrent =
        mark.map(UnfencedLeader::lease).equals(seen.store().leader().map(LeaderKey::lease));
    String reason = "the server needs no guardian in maintenance mode";
    return seen.storeReachable() && seen.isNamedLeader() && !isCurrent
        ? decide(reason, new Action.MarkUnfenced(), new Action.ReleaseServer())
        : mark.flatMap(_ -> decide(reason, new Action.ReleaseServer()));
  }

  private static boolean follows(Observation seen) {
    return !seen.settings().paused()
        && seen.otherLeader().isPresent()
        && !seen.server().isDown()
        && seen.server().data().standbySignal();
  }
}
