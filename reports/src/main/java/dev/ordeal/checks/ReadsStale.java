package dev.ordeal.checks;

import dev.ordeal.analysis.FinalLeaderRows;
import dev.ordeal.analysis.Readings;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Holds if no read through the replica port missed a write that had been acknowledged more than
 * {@code atMost} before the read was sent. Writes that a failover lost do not count, since no
 * replica will ever have them.
 *
 * <p>Inconclusive if fewer than 100 reads were answered, if no read followed an acknowledged write
 * of its writer, or if it is unknown whether a missed write was lost.
 */
public record ReadsStale(Duration atMost) implements Check {
  private static final int LEAST_READS = 100;

  public ReadsStale {
    PromiseBounds.positive("reads-stale", atMost);
  }

  private record Miss(Event.ClientOperation read, Event.ClientOperation write) {
    long nanos() {
      return read.sentNs() - write.atNs();
    }
  }

  @Override
  public String bound() {
    return "at most " + DurationText.of(atMost);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    Optional<FinalLeaderRows> end = FinalLeaderRows.of(run);
    Predicate<Event.ClientOperation> isKnown =
        write -> end.filter(held -> held.knows(write)).isPresent();
    var writes =
        new Readings<>(
            Views.filter(
                run.answered(Run.PRIMARY, OperationKind.APPEND),
                write -> !isKnown.test(write) || end.orElseThrow().has(write)),
            Event.ClientOperation::key,
            write -> write.value().orElseThrow());
    List<Event.ClientOperation> reads =
        Views.filter(
            run.answered(Run.REPLICAS, OperationKind.READ_LATEST),
            read -> writes.targets().contains(read.key()));
    findings.needAtLeast(LEAST_READS, reads.size(), "reads of acknowledged rows were answered");
    Function<Event.ClientOperation, Optional<Miss>> missOf =
        read ->
            writes
                .after(read.key(), read.value().orElse(0L))
                .map(next -> new Miss(read, next))
                .filter(miss -> miss.nanos() > 0);
    List<Miss> misses =
        Views.map(
            Views.filter(Views.map(reads, missOf), Optional::isPresent), Optional::orElseThrow);
    long stalest = misses.stream().mapToLong(Miss::nanos).max().orElse(0);
    findings.harmSeconds("stalest read", stalest);
    List<Miss> late = Views.filter(misses, miss -> miss.nanos() > atMost.toNanos());
    if (late.stream().anyMatch(miss -> !isKnown.test(miss.write))) {
      findings.gap("Reads missed old writes, and it is unknown whether a failover had lost those");
    }
    late.stream()
        .filter(miss -> isKnown.test(miss.write))
        .max(Comparator.comparingLong(Miss::nanos))
        .ifPresent(worst ->
            findings.violation(
                "%d reads were too stale; at %s, %s lacked a write that had been acknowledged %s earlier"
                    .formatted(
                        late.size(),
                        DurationText.seconds(worst.read.sentNs()),
                        worst.read.servedBy().orElse("an unknown node"),
                        DurationText.of(worst.nanos())),
                worst.read.servedBy().stream().toList(),
                worst.write.atNs(),
                worst.read.atNs()));
    return findings.verdict(
        "No read lacked a write that was older than " + DurationText.of(stalest));
  }
}
