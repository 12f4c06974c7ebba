package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Evidence;

/**
 * Judges one property of a run, as a pure function of its evidence. With too little evidence the
 * outcome is {@link Outcome#INCONCLUSIVE}, never {@link Outcome#PASS}.
 */
public interface Check {
  /** The judged promise, by its name in the scenario language: {@code writes-out}. */
  String promise();

  /**
   * What was promised: {@code at most 5 s}. Certificates store this text and compare it, so it must
   * not change.
   */
  String bound();

  Verdict judge(Run run);

  /** As {@link #judge(Run)}; {@link Judge} analyses the run only once for several checks. */
  default Verdict judge(Evidence evidence) {
    return judge(Run.of(evidence));
  }
}
