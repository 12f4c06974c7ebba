package dev.ordeal.pages.run;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.safety.SafetyDetails;
import dev.ordeal.world.DurationText;
import java.util.List;
import java.util.Optional;

/**
 * The outage that a page draws.
 *
 * @param span where it lies in the run, with its phases
 * @param length as it was judged; a lower bound may be shorter than the span
 */
record ShownOutage(Outage span, Figure length) {
  /** Empty if the time without writes was not observed. */
  static Optional<ShownOutage> of(Run run, List<Check> promises, Figure length) {
    Optional<Outage> span =
        WritesOut.limit(promises).isPresent()
            ? WritesOut.outage(promises, run)
            : SafetyDetails.outageOf(run);
    return span.filter(_ -> length.hasValue()).map(found -> new ShownOutage(found, length));
  }

  long lengthNs() {
    return Math.round(length.value() * 1e9);
  }

  String text() {
    return length.text(_ -> DurationText.of(lengthNs()));
  }
}
