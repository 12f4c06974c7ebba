package dev.ordeal.checks;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import java.util.Optional;
import java.util.function.LongPredicate;

/** Adds an application to a run: call number N is due at 10 × N ms. */
final class ApplicationRuns {
  private static final long MS = 1_000_000;

  private ApplicationRuns() {}

  static EvidenceBuilder calls(EvidenceBuilder run, LongPredicate failsAtMs) {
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
}
