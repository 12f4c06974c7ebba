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
 * acknowledgement, so that a write delayed by a blocked client counts from its schedule. A write
 * that was never acknowledged counts as slower than all others, so that an outage shows in the
 * percentiles even if clients are refused at once.
 *
 * @param nanos the latencies of the writes acknowledged through the proxy's primary port
 * @param unacknowledged the number of other writes scheduled there
 */
public record WriteLatency(Histogram nanos, long unacknowledged) {
  private static final int SIGNIFICANT_DIGITS = 3;

  public static WriteLatency of(Evidence evidence) {
    var nanos = new Histogram(SIGNIFICANT_DIGITS);
    Run run = Run.of(evidence);
    run.acknowledgedWrites()
        .forEach(write -> nanos.recordValue(Math.max(0, write.atNs() - write.scheduledNs())));
    return new WriteLatency(
        nanos, run.operations().stream().filter(WriteLatency::isUnacknowledged).count());
  }

  /** A compare-and-set that found another value counts as answered. */
  private static boolean isUnacknowledged(Event.ClientOperation operation) {
    return Run.isPrimaryWrite(operation)
        && operation.outcome() != ClientOutcome.OK
        && !operation.error().equals(Optional.of(Event.ClientOperation.MISMATCH));
  }

  /** The number of scheduled writes. */
  public long due() {
    return nanos.getTotalCount() + unacknowledged;
  }

  /** A summary in one line; a dash replaces figures if there were no writes. */
  public String summary() {
    String latency =
        "Write latency, from scheduled to acknowledged: median %s, p99 %s"
            .formatted(percentile(50), percentile(99));
    return unacknowledged == 0
        ? latency + ", maximum %s; %d writes.".formatted(percentile(100), due())
        : latency
            + String.format(
                Locale.ROOT,
                "; %d of %d writes (%.2f %%) were never acknowledged and count as infinitely slow.",
                unacknowledged,
                due(),
                100.0 * unacknowledged / due());
  }

  /** The time within which {@code percent} of all scheduled writes were acknowledged. */
  private String percentile(double percent) {
    if (due() == 0) {
      return "-";
    }
    double percentOfAcknowledged = percent * due() / nanos.getTotalCount();
    // Infinite if none was acknowledged.
    return percentOfAcknowledged > 100
        ? "infinite"
        : DurationText.milliseconds(nanos.getValueAtPercentile(percentOfAcknowledged));
  }
}
