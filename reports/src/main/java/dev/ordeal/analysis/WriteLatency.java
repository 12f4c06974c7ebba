package dev.ordeal.analysis;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.world.DurationText;
import java.util.Locale;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * The latency of writes, from the scheduled instant of each on the open-loop schedule to its
 * acknowledgement, so that a write delayed by a blocked client counts from its schedule. Writes
 * that were never acknowledged have no latency; the summary states their share first.
 *
 * @param nanos the latencies of the writes acknowledged through the proxy's primary port
 * @param unacknowledged the number of other writes scheduled there
 * @param notSent how many of those were given up because every client was busy
 */
public record WriteLatency(Histogram nanos, long unacknowledged, long notSent) {
  private static final int SIGNIFICANT_DIGITS = 3;

  public static WriteLatency of(Evidence evidence) {
    var nanos = new Histogram(SIGNIFICANT_DIGITS);
    Run run = Run.of(evidence);
    run.acknowledgedWrites()
        .forEach(write -> nanos.recordValue(Math.max(0, write.atNs() - write.scheduledNs())));
    return new WriteLatency(
        nanos,
        run.writes().stream().filter(WriteLatency::isUnacknowledged).count(),
        run.writes().stream()
            .filter(write -> write.error().equals(Optional.of(Event.ClientOperation.NOT_SENT)))
            .count());
  }

  /** A compare-and-set that found another value counts as answered. */
  private static boolean isUnacknowledged(Event.ClientOperation operation) {
    return operation.outcome() != ClientOutcome.OK
        && !operation.error().equals(Optional.of(Event.ClientOperation.MISMATCH));
  }

  /** The number of scheduled writes. */
  public long due() {
    return nanos.getTotalCount() + unacknowledged;
  }

  /** A summary in one line; a dash replaces figures if there were no writes. */
  public String summary() {
    if (unacknowledged == 0) {
      return "Write latency, from scheduled to acknowledged: median %s, p99 %s, maximum %s; %d writes."
          .formatted(percentile(50), percentile(99), percentile(100), due());
    }
    String failed =
        String.format(
            Locale.ROOT,
            "%d of %d writes (%.2f %%) were %s.",
            unacknowledged,
            due(),
            100.0 * unacknowledged / due(),
            notSent == unacknowledged
                ? "not sent, because all clients were busy with earlier ones"
                : "not acknowledged");
    return unacknowledged == due()
        ? failed
        : failed
            + " Latency of the others: median %s, p99 %s, maximum %s."
                .formatted(percentile(50), percentile(99), percentile(100));
  }

  /** Of the acknowledged writes. */
  private String percentile(double percent) {
    return due() == 0 ? "-" : DurationText.milliseconds(nanos.getValueAtPercentile(percent));
  }
}
