package dev.ordeal.checks;

import dev.ordeal.analysis.Degradation;
import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.OutageAtHealing;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Holds if after every fault the share of scheduled operations that succeed was back at {@code
 * share} within the time, and stayed there; see {@link Degradation}.
 *
 * <p>Inconclusive if the application never worked, if no fault was applied or one could not be
 * healed, if fewer than 100 operations were scheduled, or fewer than two in the promised time, if
 * the verdict depends on which of two faults was the cause, or if the run ended, or the final
 * healing began, while service was degraded and before the time was up.
 */
public record ServiceRestored(Duration within, double share) implements Check {
  private static final int LEAST_OPERATIONS = 100;

  public ServiceRestored {
    PromiseBounds.positive("service-restored", within);
    PromiseBounds.fraction("service-restored", share);
  }

  @Override
  public String bound() {
    return "to %s within %s".formatted(CheckText.percent(share), DurationText.of(within));
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    findings.needFault();
    Map<String, List<Degradation.Attempt>> subjects = Degradation.attempts(run);
    Collection<List<Degradation.Attempt>> attempts = subjects.values();
    findings.needAtLeast(
        LEAST_OPERATIONS,
        attempts.stream().mapToLong(List::size).sum(),
        "operations were scheduled");
    long lastFault = run.faults().stream().mapToLong(FaultSpan::startNs).max().orElse(0);
    findings.needAtLeast(
        Degradation.LEAST_WINDOW,
        attempts.stream()
            .mapToLong(all -> all.stream().filter(each -> each.scheduledNs() >= lastFault).count())
            .max()
            .orElse(0),
        "operations were scheduled after the last fault");
    List<Event.ApplicationCall> before =
        run.evidence()
            .of(Event.ApplicationCall.class)
            .filter(call -> call.scheduledNs() < run.firstFaultNs().orElse(0L))
            .toList();
    if (!before.isEmpty() && before.stream().allMatch(call -> call.error().isPresent())) {
      findings.gap(
          "No call of the application succeeded before the first fault; the first error is: "
              + before.getFirst().error().orElseThrow());
      return findings.verdict("");
    }
    subjects.forEach((subject, all) -> needRate(subject, all, findings));
    List<Degradation> all = Degradation.all(run, share);
    Optional<Degradation> longest =
        all.stream().max(Comparator.comparingLong(Degradation::recoveryNs));
    findings.harmSeconds("service degraded", longest.map(Degradation::recoveryNs).orElse(0L));
    String sentence =
        longest
            .map(found -> judge(run, found, findings))
            .orElse(
                "At least " + CheckText.percent(share) + " of the operations succeeded throughout");
    all.forEach(each -> needCause(each, findings));
    all.stream()
        .filter(Degradation::restored)
        .flatMap(each -> OutageAtHealing.explain(run, each.fromNs(), each.toNs()).stream())
        .distinct()
        .map(CheckText::sentence)
        .forEach(findings::gap);
    if (all.stream().anyMatch(each -> !each.restored())) {
      findings.gap("Service was still degraded when the run ended; let the scenario wait longer");
    }
    if (subjects.keySet().equals(Set.of(Degradation.READERS))) {
      findings.figure("writes tested", 0, "1");
      sentence += "; the workload only reads, so writes were not tested";
    }
    return findings.verdict(sentence);
  }

  /** Returns the description of {@code found}. */
  private String judge(Run run, Degradation found, Findings findings) {
    String degraded =
        "degraded for %s between %s and %s: %d of %d operations of %s failed"
            .formatted(
                DurationText.of(found.lengthNs()),
                DurationText.seconds(found.fromNs()),
                DurationText.seconds(found.toNs()),
                found.failed(),
                found.scheduled(),
                found.subject());
    String time = DurationText.of(found.recoveryNs()) + " after " + found.cause().fault().words();
    String recovery =
        found.restored()
            ? "Service was restored " + time
            : "Service was not restored " + time + ", when the run ended";
    findings.figure("failed operations", found.failed(), "1");
    findings.witness("Service was " + degraded, List.of(), found.fromNs(), found.toNs());
    long judgedNs =
        Math.min(found.toNs(), run.unhealedNs().orElse(Long.MAX_VALUE)) - found.cause().atNs();
    if (judgedNs > within.toNanos()) {
      findings.tooSlow(found.restored() ? judgedNs : Long.MAX_VALUE, within);
      findings.violation(recovery + "; the promise allows " + DurationText.of(within));
      findings.violation("It was " + degraded);
      commonestError(run, found)
          .ifPresent(
              error -> findings.violation("The most frequent error of its calls was: " + error));
    }
    return recovery + ". It was " + degraded;
  }

  /**
   * A single failure is tolerated, so an outage is certain to show only if it hits two operations.
   */
  private void needRate(String subject, List<Degradation.Attempt> attempts, Findings findings) {
    long intervalNs =
        (attempts.getLast().scheduledNs() - attempts.getFirst().scheduledNs())
            / Math.max(1, attempts.size() - 1);
    if (2 * intervalNs > within.toNanos()) {
      findings.gap(
          "Operations of %s were %s apart, so an outage of %s could go unnoticed; raise the rate"
              .formatted(subject, DurationText.of(intervalNs), DurationText.of(within)));
    }
  }

  private void needCause(Degradation found, Findings findings) {
    found
        .cause()
        .alternative()
        .filter(earlier -> found.toNs() - earlier.startNs() > within.toNanos())
        .ifPresent(earlier ->
            findings.gap(
                "Service was degraded until %s after %s and %s after %s; the evidence does not show which of them was the cause"
                    .formatted(
                        DurationText.of(found.toNs() - earlier.startNs()),
                        earlier.words(),
                        DurationText.of(found.recoveryNs()),
                        found.cause().fault().words())));
  }

  private static Optional<String> commonestError(Run run, Degradation period) {
    return run
        .evidence()
        .of(Event.ApplicationCall.class)
        .filter(call -> call.atNs() >= period.fromNs() && call.scheduledNs() <= period.toNs())
        .flatMap(call -> call.error().stream())
        .collect(Collectors.groupingBy(error -> error, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey);
  }
}
