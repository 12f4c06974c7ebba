package dev.ordeal.checks;

import dev.ordeal.analysis.Degradation;
import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Holds if after every fault the share of scheduled operations that succeed was back at {@code
 * share} within the time, and stayed there; see {@link Degradation}.
 *
 * <p>Inconclusive if the application never worked, if no fault was applied or one could not be
 * healed, if fewer than 100 operations were scheduled, or if the run ended while service was
 * degraded and before the time was up.
 */
public record ServiceRestored(Duration within, double share) implements Check {
  private static final int LEAST_OPERATIONS = 100;

  public ServiceRestored {
    PromiseBounds.positive("service-restored", within);
    PromiseBounds.fraction("service-restored", share);
  }

  @Override
  public String promise() {
    return "service-restored";
  }

  @Override
  public String bound() {
    return "to %s within %s".formatted(CheckText.percent(share), DurationText.of(within));
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    findings.needFault();
    Collection<List<Degradation.Attempt>> attempts = Degradation.attempts(run).values();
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
    Optional<Degradation> longest = Degradation.longest(run, share);
    findings.seconds("service degraded", longest.map(Degradation::lengthNs).orElse(0L));
    if (longest.isEmpty()) {
      return findings.verdict(
          "At least " + CheckText.percent(share) + " of the operations succeeded throughout");
    }
    Degradation found = longest.get();
    String sentence =
        "Service was degraded for %s, %s%s: %d of %d operations of %s failed"
            .formatted(
                DurationText.of(found.lengthNs()),
                CheckText.from(found.fromNs(), found.toNs()),
                found.restored() ? "" : ", when the run ended",
                found.failed(),
                found.scheduled(),
                found.subject());
    findings.figure("failed operations", found.failed(), "1");
    findings.witness(sentence, List.of(), found.fromNs(), found.toNs());
    long judgedNs =
        Math.min(found.toNs(), run.unhealedNs().orElse(Long.MAX_VALUE)) - found.fromNs();
    if (judgedNs > within.toNanos()) {
      findings.violation(sentence + "; the promise allows " + DurationText.of(within));
      commonestError(run, found)
          .ifPresent(
              error -> findings.violation("The most frequent error of its calls was: " + error));
    } else if (Degradation.all(run, share).stream().anyMatch(each -> !each.restored())) {
      findings.gap("Service was still degraded when the run ended; let the scenario wait longer");
    }
    return findings.verdict(sentence);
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
