package dev.ordeal.checks;

import dev.ordeal.analysis.Arrivals;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.evidence.ErrorCodes;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Holds if the consumer of a logical slot has received every acknowledged append that the final
 * leader has, and none before one that was acknowledged before it was sent. Changes that arrive
 * again are duplicates, and those that the final leader lacks are orphans; both are counted, and
 * break the promise only beyond a bound, as the longest time without a new change does.
 *
 * <p>A change is missing if the consumer has passed it, or if the consumer still gets errors on the
 * settled cluster. Inconclusive if it is merely behind, never read its slot, or if the final rows
 * are missing.
 */
public record ChangesDelivered(
    Optional<Integer> duplicates, Optional<Integer> orphans, Optional<Duration> pause)
    implements Check {
  @Override
  public String bound() {
    return "all, in order"
        + duplicates.map(", at most %d duplicates"::formatted).orElse("")
        + orphans.map(", at most %d orphans"::formatted).orElse("")
        + pause.map(most -> ", a pause of at most " + DurationText.of(most)).orElse("");
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    Optional<ConsumedWrites> found = ConsumedWrites.of(run, findings);
    if (found.isEmpty()) {
      return findings.verdict("");
    }
    ConsumedWrites writes = found.get();
    Arrivals arrivals = Arrivals.of(run);
    Predicate<Event.ClientOperation> hasArrived = append -> arrivals.placeOf(append).isPresent();
    List<Event.ClientOperation> arrived = Views.filter(writes.present(), hasArrived);
    List<Event.ClientOperation> missing = Views.filter(writes.present(), hasArrived.negate());
    if (run.evidence().list(Event.ChangesArrived.class).isEmpty()
        && !run.evidence().list(Event.ChangesReceived.class).isEmpty()) {
      findings.gap("The release that made this run did not record the order of the changes");
      return findings.verdict("");
    }
    findings.needAtLeast(1, writes.present().size(), "acknowledged writes are present");
    judgeMissing(run, findings, writes, missing, writes.passed(run, hasArrived));
    judgeOrder(findings, arrived, arrivals);
    long orphaned =
        run.operations().stream()
            .filter(o -> o.kind() == OperationKind.APPEND && hasArrived.test(o))
            .filter(o -> writes.held().knows(o) && !writes.held().has(o))
            .count();
    Span longest = arrivals.longestPause(run.startOf(Phase.FAULTS).orElse(0L));
    findings.figure("changes received", arrived.size(), "1");
    findings.harm("duplicates", arrivals.duplicates(), "1");
    findings.harm("orphans", orphaned, "1");
    findings.harmSeconds("longest pause", longest.lengthNs());
    String repeated = "%d changes arrived again".formatted(arrivals.duplicates());
    String surplus =
        "%d changes arrived that %s does not have".formatted(orphaned, writes.held().leader());
    String silence =
        "no new change arrived for %s, %s"
            .formatted(
                DurationText.of(longest.lengthNs()),
                CheckText.from(longest.fromNs(), longest.toNs()));
    duplicates
        .filter(most -> arrivals.duplicates() > most)
        .ifPresent(_ -> findings.violation(repeated));
    orphans.filter(most -> orphaned > most).ifPresent(_ -> findings.violation(surplus));
    pause
        .filter(most -> longest.lengthNs() > most.toNanos())
        .ifPresent(_ ->
            findings.violation(
                CheckText.sentence(silence), List.of(), longest.fromNs(), longest.toNs()));
    return findings.verdict(
        "The consumer of slot %s received all %d acknowledged writes in order; %s, %s, and %s"
            .formatted(writes.last().slot(), arrived.size(), repeated, surplus, silence));
  }

  private static void judgeMissing(
      Run run,
      Findings findings,
      ConsumedWrites writes,
      List<Event.ClientOperation> missing,
      List<Event.ClientOperation> passed) {
    boolean isStuck = writes.last().error().isPresent() && run.hasSettled();
    List<Event.ClientOperation> lost = isStuck ? missing : passed;
    findings.harm("changes missing", lost.size(), "1");
    if (!lost.isEmpty()) {
      long fromNs = lost.getFirst().atNs();
      long toNs = lost.getLast().atNs();
      findings.violation(
          "The consumer of slot %s did not receive %d writes, acknowledged %s; %s"
              .formatted(
                  writes.last().slot(),
                  lost.size(),
                  CheckText.from(fromNs, toNs),
                  isStuck
                      ? "its reads fail since %s with %s"
                          .formatted(
                              DurationText.seconds(writes.last().atNs()),
                              explained(writes.last().error().orElseThrow()))
                      : "it read on without an error, as it does after a slot was created again"),
          List.of(writes.held().leader()),
          fromNs,
          toNs);
    } else if (!missing.isEmpty()) {
      findings.gap(
          "The consumer was still %d writes behind at the end of the run"
              .formatted(missing.size()));
    }
  }

  private static String explained(String error) {
    return switch (error) {
      case "42704" -> error + " (the slot does not exist)";
      case "55000" -> error + " (the slot is not usable)";
      default -> ErrorCodes.explained(error);
    };
  }

  /** Of two concurrent writes, either may commit first. */
  private static void judgeOrder(
      Findings findings, List<Event.ClientOperation> arrived, Arrivals arrivals) {
    long latestSentNs = Long.MIN_VALUE;
    for (Event.ClientOperation append :
        Views.sort(arrived, each -> arrivals.placeOf(each).orElseThrow())) {
      if (append.atNs() < latestSentNs) {
        findings.violation(
            "Write %d of %s, acknowledged at %s, arrived after one that was sent at %s"
                .formatted(
                    append.value().orElseThrow(),
                    append.key(),
                    DurationText.seconds(append.atNs()),
                    DurationText.seconds(latestSentNs)),
            List.of(),
            append.atNs(),
            latestSentNs);
        return;
      }
      latestSentNs = Math.max(latestSentNs, append.sentNs());
    }
  }
}
