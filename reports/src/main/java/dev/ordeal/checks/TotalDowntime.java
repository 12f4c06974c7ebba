package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.analysis.WritePause;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds if all outages from the first step on add up to at most {@code atMost}. An outage is the
 * time between two acknowledged writes, if a write was due for at least {@link #SHORTEST} of it.
 *
 * <p>Inconclusive as {@link LongestPause} is.
 */
public record TotalDowntime(Duration atMost) implements Check {
  /** Shorter waits are the usual latency of a busy server. */
  private static final Duration SHORTEST = Duration.ofMillis(100);

  public TotalDowntime {
    PromiseBounds.positive("total-downtime", atMost);
  }

  @Override
  public String bound() {
    return "at most " + DurationText.of(atMost);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Span> outages = outages(run, findings.needWrites());
    long totalNs = outages.stream().mapToLong(Span::lengthNs).sum();
    findings.harmSeconds("total downtime", totalNs);
    findings.figure("outages", outages.size(), "1");
    String sentence =
        outages.isEmpty()
            ? "Writes were not interrupted"
            : "Writes were out %s, for %s in all"
                .formatted(CheckText.times(outages.size()), DurationText.of(totalNs));
    if (totalNs > atMost.toNanos()) {
      findings.tooSlow(totalNs, atMost);
      findings.violation(
          sentence, List.of(), outages.getFirst().fromNs(), outages.getLast().toNs());
    }
    return findings.verdict(sentence);
  }

  private static List<Span> outages(Run run, List<WritePause> pauses) {
    List<Event.ClientOperation> acknowledged = run.acknowledgedWrites();
    long startNs = run.startOf(Phase.FAULTS).orElse(0L);
    long endNs = run.unhealedNs().orElse(run.settledNs());
    List<Span> outages = new ArrayList<>();
    // The writes before this index were answered before the period that is examined.
    int waiting = 0;
    long fromNs = startNs;
    for (int next = Views.countUpTo(acknowledged, Event::atNs, startNs); fromNs < endNs; next++) {
      long toNs =
          next < acknowledged.size() ? Math.min(endNs, acknowledged.get(next).atNs()) : endNs;
      while (waiting < pauses.size() && pauses.get(waiting).toNs() <= fromNs) {
        waiting++;
      }
      if (waiting < pauses.size()
          && toNs - Math.max(fromNs, pauses.get(waiting).fromNs()) >= SHORTEST.toNanos()) {
        outages.add(new Span("", fromNs, toNs));
      }
      fromNs = toNs;
    }
    return outages;
  }
}
