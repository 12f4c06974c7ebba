package dev.ordeal.environment.running;

import dev.ordeal.environment.fault.Fault;
import dev.ordeal.evidence.Event.FaultMarked.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A fault in force. */
public interface AppliedFault {
  Fault fault();

  /** The names of its targets, as in the evidence. */
  List<String> targets();

  /** The mechanism used: {@code packet drop}, {@code toxic timeout}, {@code SIGKILL}. */
  String means();

  /**
   * Checks from outside whether the fault has an effect, at most for {@code limit}.
   *
   * @return a description of the observed effect; empty if there was none
   */
  Optional<String> observeEffect(Duration limit);

  /**
   * Heals the fault: starts what was killed, resumes what was paused, lets packets through. Returns
   * when the fault is removed, not when the environment has recovered. Idempotent.
   *
   * @return a description of how it was healed, and whether that needed force
   */
  String heal();

  /** What {@link #heal} would amount to now, if the evidence distinguishes that. */
  default Optional<Reason> healing() {
    return Optional.empty();
  }

  /** Whether there is anything to heal: false for a reset, a killed backend, or once healed. */
  boolean inForce();
}
