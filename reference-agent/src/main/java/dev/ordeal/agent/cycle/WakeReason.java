package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Job;
import java.util.Optional;

/** Why a cycle starts early. */
sealed interface WakeReason {
  /** A key of the store changed; an empty name when some change may have been missed. */
  record StoreChanged(String key) implements WakeReason {}

  /** The process of the server ended. */
  record ServerEnded() implements WakeReason {}

  /** The lease was granted, lost, or renewed after its deadline. */
  record LeaseChanged() implements WakeReason {}

  /** The leader's server has fallen silent, or answers again. */
  record ContactChanged() implements WakeReason {}

  /** A request arrived, or an action needs the next cycle at once. */
  record Requested() implements WakeReason {}

  /**
   * A job ended.
   *
   * @param failure why it failed
   */
  record JobEnded(Job job, Optional<Job.Failure> failure) implements WakeReason {}

  /** Another job has replaced it; its end is ignored. */
  record JobReplaced(Job job) implements WakeReason {}
}
