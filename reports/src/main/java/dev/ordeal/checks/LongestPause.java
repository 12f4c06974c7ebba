package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WritePause;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Holds if no write had a {@link WritePause} of more than {@code atMost}, and if the median of the
 * longest pause in each change of leader is at most {@code median}. Without such a change, the
 * median is that of all faults and operations.
 *
 * <p>Inconclusive if no fault was applied, if fewer than 10 writes per second were scheduled, or if
 * writes did not resume by themselves and the bound had not passed.
 */
public record LongestPause(Duration atMost, Optional<Duration> median) implements Check {
  /** The name of that figure. */
  public static final String MEDIAN = "median pause";

  public LongestPause {
    PromiseBounds.positive("longest-pause", atMost);
  }

  @Override
  public String bound() {
    return "at most "
        + DurationText.of(atMost)
        + median.map(most -> ", median " + DurationText.of(most)).orElse("");
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<WritePause> pauses = findings.needWrites();
    Optional<WritePause> found = WritePause.longest(pauses);
    if (found.isEmpty()) {
      return findings.verdict("");
    }
    WritePause longest = found.get();
    findings.harmSeconds("longest pause", longest.lengthNs());
    String sentence =
        "The longest wait of a write was %s, %s"
            .formatted(
                DurationText.of(longest.lengthNs()),
                CheckText.from(longest.fromNs(), longest.toNs()));
    if (longest.lengthNs() > atMost.toNanos()) {
      findings.tooSlow(longest.lengthNs(), atMost);
      findings.violation(sentence, List.of(), longest.fromNs(), longest.toNs());
    } else {
      findings.withinBound(sentence, List.of(), longest.fromNs(), longest.toNs());
    }
    List<WritePause> sorted = Views.sort(WritePause.ofSteps(run, pauses), WritePause::lengthNs);
    int count = sorted.size();
    if (count == 0) {
      return findings.verdict(sentence);
    }
    WritePause upper = sorted.get(count / 2);
    long middle = (sorted.get((count - 1) / 2).lengthNs() + upper.lengthNs()) / 2;
    findings.harmSeconds(MEDIAN, middle);
    findings.figure("pauses", count, "1");
    String typical = "The median of %d pauses was %s".formatted(count, DurationText.of(middle));
    median
        .filter(most -> middle > most.toNanos())
        .ifPresent(most -> {
          findings.tooSlow(middle, most);
          findings.violation(
              typical + "; the promise allows " + DurationText.of(most),
              List.of(),
              upper.fromNs(),
              upper.toNs());
        });
    return findings.verdict(count == 1 ? sentence : sentence + ". " + typical);
  }
}
