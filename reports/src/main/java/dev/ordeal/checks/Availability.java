package dev.ordeal.checks;

import dev.ordeal.analysis.Degradation.Attempt;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Views;
import java.util.List;
import java.util.function.Predicate;

/**
 * Holds if of the operations scheduled through the proxy, from the start of the fault phase to the
 * end of settling, at least the fraction {@code atLeast} was served. Each session that an idle
 * client loses counts as an operation that was not served. The figures also give the fractions with
 * and without a fault in force.
 *
 * <p>Inconclusive if fewer than 100 operations were scheduled in that time, or if a fault could not
 * be healed.
 */
public record Availability(double atLeast) implements Check {
  public Availability {
    PromiseBounds.fraction("availability", atLeast);
  }

  @Override
  public String bound() {
    return "at least " + CheckText.percent(atLeast);
  }

  private static final long LEAST_OPERATIONS = 100;

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    long from = run.startOf(Phase.FAULTS).orElse(0L);
    long to = run.settledNs();
    List<Attempt> ofClients =
        Views.map(
            Views.filter(
                run.operations(),
                o -> o.path().equals(Run.PRIMARY) || o.path().equals(Run.REPLICAS)),
            o -> new Attempt(o.scheduledNs(), o.atNs(), Run.isServed(o)));
    List<Attempt> ofIdleClients =
        Views.map(
            run.evidence().list(Event.ClientInterrupted.class),
            each -> new Attempt(each.failedNs(), each.failedNs(), false));
    Predicate<Attempt> counts = each -> from <= each.scheduledNs() && each.scheduledNs() < to;
    List<Attempt> scheduled = Views.filter(Views.concat(ofClients, ofIdleClients), counts);
    List<Attempt> during = Views.filter(scheduled, o -> isDuringFault(run, o));
    List<Attempt> outside = Views.filter(scheduled, o -> !isDuringFault(run, o));
    findings.needAtLeast(LEAST_OPERATIONS, scheduled.size(), "operations were scheduled");
    findings.figure("availability", share(scheduled) * 100, "%");
    if (!during.isEmpty()) {
      findings.figure("availability in faults", share(during) * 100, "%");
    }
    if (!outside.isEmpty()) {
      findings.figure("availability outside faults", share(outside) * 100, "%");
    }
    String sentence =
        "%s of %d operations were served; during faults: %s, otherwise: %s"
            .formatted(
                CheckText.percent(share(scheduled)),
                scheduled.size(),
                during.isEmpty() ? "none scheduled" : CheckText.percent(share(during)),
                outside.isEmpty() ? "none scheduled" : CheckText.percent(share(outside)));
    long lostSessions = ofIdleClients.stream().filter(counts).count();
    if (lostSessions > 0) {
      sentence +=
          "; %d of the failures were queries of idle clients that had lost their sessions"
              .formatted(lostSessions);
    }
    if (!scheduled.isEmpty() && share(scheduled) < atLeast && run.unhealedNs().isEmpty()) {
      findings.violation(sentence, List.of(), from, to);
    }
    return findings.verdict(sentence);
  }

  private static boolean isDuringFault(Run run, Attempt operation) {
    return run.faults().stream()
        .anyMatch(f -> f.inForce(operation.scheduledNs(), operation.scheduledNs(), 0));
  }

  private static double share(List<Attempt> operations) {
    return (double) operations.stream().filter(Attempt::succeeded).count()
        / Math.max(1, operations.size());
  }
}
