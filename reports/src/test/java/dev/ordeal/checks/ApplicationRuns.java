package dev.ordeal.checks;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Range;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Adds an application to a run: call number N is due at 10 × N ms. */
public final class ApplicationRuns {
  private static final long MS = 1_000_000;

  private ApplicationRuns() {}

  public static EvidenceBuilder calls(EvidenceBuilder run, LongPredicate failsAtMs) {
    for (long at = 10; at < 19_900; at += 10) {
      run.add(
          new Event.ApplicationCall(
              (at + 2) * MS,
              at / 10,
              at * MS,
              failsAtMs.test(at) ? Optional.of("status 503") : Optional.empty()));
    }
    return run;
  }

  /** A failover that loses 81 writes of the application only, which fails until 18 s. */
  public static EvidenceBuilder losing() {
    return calls(Runs.failover().healedByStep(), at -> at >= 10_000 && at < 18_000)
        .add(
            new Event.ApplicationRows(
                19_990 * MS, List.of(new Range(1, 918), new Range(1_800, 1_989)), List.of()));
  }
}
