package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Evidence;
import java.util.Locale;

/**
 * Judges one property of a run, as a pure function of its evidence. With too little evidence the
 * outcome is {@link Outcome#INCONCLUSIVE}, never {@link Outcome#PASS}.
 */
public interface Check {
  /**
   * The judged promise, by its name in the scenario language. Unless it is overridden, the class
   * gives the name: {@code WritesOut} judges {@code writes-out}.
   */
  default String promise() {
    return getClass().getSimpleName().replaceAll("(?<=.)(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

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
