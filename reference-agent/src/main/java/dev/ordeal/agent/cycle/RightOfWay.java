package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.takeover.FastFailover;
import java.time.Duration;
import java.util.List;

/**
 * Leaves the CPUs and the store to the work that ends an outage. A delayed cycle is always safe,
 * since the guardian enforces the deadline of the lease.
 */
final class RightOfWay {
  /** Most handovers, promotions and starts of a primary end within this time. */
  static final Duration LIMIT = Duration.ofMillis(200);

  /** After the server has become a primary, for the first clients to log in. */
  static final Duration FIRST_LOGINS = Duration.ofMillis(50);

  private RightOfWay() {}

  /**
   * Whether the job that {@code decision} begins precedes the rest of its cycle. With fast
   * failover, a leader that restarts its server must be quick to close a ballot.
   */
  static boolean goesToJob(Observation seen, Decision decision) {
    return decision.promotes()
        || (decision.actions().contains(new Action.StartAsPrimary())
            && FastFailover.timeout(seen).isEmpty());
  }

  /**
   * Whether the next cycle waits for the candidate of a switchover. The former primary has nothing
   * to do before the promotion, nor has another replica, unless commits wait for it.
   *
   * @param last the observation of the last cycle
   * @param stepsDown whether the server is being stopped for another leader, or has been
   * @param reasons the events since then
   */
  static boolean goesToCandidate(Observation last, boolean stepsDown, List<WakeReason> reasons) {
    boolean isForAnother =
        last.store().leader().isPresent()
            && last.dueRequest()
                .flatMap(ManualFailover::candidate)
                .filter(name -> !name.equals(last.me()))
                .isPresent();
    boolean isBystander =
        last.server().isReplica()
            && !last.settings().isSynchronous()
            && reasons.contains(new WakeReason.StoreChanged("leader"));
    return isForAnother && (isBystander || (last.isNamedLeader() && stepsDown));
  }
}
