package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/**
 * Holds if at most {@code atMost} writes through the primary port reached a read-only server.
 *
 * <p>Inconclusive if fewer than 100 writes were scheduled.
 */
public record WritesRefused(long atMost) implements Check {
  private static final Optional<String> READ_ONLY = Optional.of("25006");
  private static final int LEAST_WRITES = 100;

  public WritesRefused {
    PromiseBounds.atLeast("writes-refused", atMost, 0);
  }

  @Override
  public String bound() {
    return "at most " + atMost;
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Event.ClientOperation> writes = run.writes();
    findings.needAtLeast(LEAST_WRITES, writes.size(), "writes were scheduled");
    LongSummaryStatistics refused =
        writes.stream()
            .filter(write -> write.error().equals(READ_ONLY))
            .mapToLong(Event::atNs)
            .summaryStatistics();
    findings.harm("writes refused", refused.getCount(), "1");
    String sentence =
        "%d of %d writes reached a read-only server".formatted(refused.getCount(), writes.size());
    if (refused.getCount() > atMost) {
      findings.violation(
          sentence + ", " + CheckText.from(refused.getMin(), refused.getMax()),
          List.of(),
          refused.getMin(),
          refused.getMax());
    }
    return findings.verdict(sentence);
  }
}
