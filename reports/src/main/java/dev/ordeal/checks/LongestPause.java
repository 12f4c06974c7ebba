package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WritePause;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.Comparator;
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
    boolean isTooLong = longest.lengthNs() > atMost.toNanos();
    if (isTooLong) {
      findings.tooSlow(longest.lengthNs(), atMost);
      findings.violation(sentence, List.of(), longest.fromNs(), longest.toNs());
    }
    List<WritePause> sorted =
        WritePause.ofSteps(run, pauses).stream()
            .sorted(Comparator.comparingLong(WritePause::lengthNs))
            .toList();
    boolean isMedianTooLong = !sorted.isEmpty() && judgeMedian(sorted, findings);
    // The page marks every witness of a broken promise as a violation.
    if (!isTooLong && !isMedianTooLong) {
      findings.witness(sentence, List.of(), longest.fromNs(), longest.toNs());
    }
    return findings.verdict(sorted.size() < 2 ? sentence : sentence + ". " + typical(sorted));
  }

  /** Returns whether it exceeds its bound. */
  private boolean judgeMedian(List<WritePause> sorted, Findings findings) {
    long middle = medianNs(sorted);
    findings.harmSeconds(MEDIAN, middle);
    findings.figure("pauses", sorted.size(), "1");
    Optional<Duration> exceeded = median.filter(most -> middle > most.toNanos());
    exceeded.ifPresent(most -> {
      WritePause example = sorted.get(sorted.size() / 2);
      findings.tooSlow(middle, most);
      findings.violation(
          typical(sorted) + "; the promise allows " + DurationText.of(most),
          List.of(),
          example.fromNs(),
          example.toNs());
    });
    return exceeded.isPresent();
  }

  private static long medianNs(List<WritePause> sorted) {
    int count = sorted.size();
    return (sorted.get((count - 1) / 2).lengthNs() + sorted.get(count / 2).lengthNs()) / 2;
  }

  private static String typical(List<WritePause> sorted) {
    return "The median of %d pauses was %s"
        .formatted(sorted.size(), DurationText.of(medianNs(sorted)));
  }
}
