package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import java.util.Optional;

/** A cycle neither waits for a running job nor begins a second one. */
public final class JobInProgress extends Rule {
  JobInProgress() {
    super(
        "job-under-way",
        "While a job (start, stop, clone, promotion) is running, do nothing else. During a"
            + " switchover the primary is still stopped if its lease is about to expire or it does"
            + " not respond.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    return seen.job()
        .filter(job -> job.kind() != Job.Kind.HAND_OVER || mayGoOn(seen))
        .filter(job -> !isSuperseded(seen, job))
        .flatMap(job -> decide(job.what() + " in progress"));
  }

  /**
   * Operator requests and a start that exceeds its limit replace a job that only waits for the
   * server.
   */
  public static boolean isSuperseded(Observation seen, Job job) {
    boolean requested =
        Reinitialization.isRequested(seen)
            || seen.wanted().restart() && job.kind() != Job.Kind.RESTART;
    return job.onlyWaitsFor(seen.server()) && (requested || ServerStarting.takesTooLong(seen));
  }

  private static boolean mayGoOn(Observation seen) {
    return (seen.lease().holds(seen.now()) || seen.settings().paused())
        && !ServerSilent.concerns(seen);
  }
}
