package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Range;
import dev.ordeal.evidence.Views;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Holds if the consumer of a logical slot has skipped at most {@code atMost} appends. An append was
 * skipped if it was sent after the consumer's first read, was acknowledged, is present at the end
 * and was not received, although the consumer has received a present one that was sent later, or
 * its last read began later and found nothing. A consumer that gets errors instead, as from a
 * missing slot, skips nothing.
 *
 * <p>Inconclusive if the consumer received no such append, or the final rows are missing.
 */
public record ChangesSkipped(long atMost) implements Check {
  @Override
  public String bound() {
    return CheckText.between(0, atMost);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    Optional<ConsumedWrites> found = ConsumedWrites.of(run, findings);
    if (found.isEmpty()) {
      return findings.verdict("");
    }
    ConsumedWrites writes = found.get();
    Predicate<Event.ClientOperation> isReceived = received(run);
    List<Event.ClientOperation> received = Views.filter(writes.present(), isReceived);
    List<Event.ClientOperation> skipped = writes.passed(run, isReceived);
    if (received.isEmpty()) {
      findings.gap("The consumer received none of the acknowledged writes that are present");
    }
    findings.figure("changes received", received.size(), "1");
    findings.harm("changes skipped", skipped.size(), "1");
    String sentence =
        "The consumer of slot %s received %d acknowledged writes and skipped %d"
            .formatted(writes.last().slot(), received.size(), skipped.size());
    if (skipped.size() > atMost) {
      long fromNs = skipped.getFirst().atNs();
      long toNs = skipped.getLast().atNs();
      findings.violation(
          sentence + ", acknowledged " + CheckText.from(fromNs, toNs),
          List.of(writes.held().leader()),
          fromNs,
          toNs);
    }
    return findings.verdict(
        sentence + writes.last().error().map("; its last read failed with "::concat).orElse(""));
  }

  private static Predicate<Event.ClientOperation> received(Run run) {
    Map<String, List<Range>> byWriter = new TreeMap<>();
    run.evidence()
        .of(Event.ChangesReceived.class)
        .forEach(each -> byWriter.put(each.writer(), each.numbers()));
    return append ->
        byWriter.getOrDefault(append.key(), List.of()).stream()
            .anyMatch(range -> range.contains(append.value().orElseThrow()));
  }
}
