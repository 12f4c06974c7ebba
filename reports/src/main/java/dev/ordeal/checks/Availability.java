package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Phase;
import java.util.List;

/**
 * Holds if of the operations scheduled through the proxy, from the start of the fault phase to the
 * end of settling, at least the fraction {@code atLeast} was served. The figures also give the
 * fractions with and without a fault in force.
 *
 * <p>Inconclusive if fewer than 100 operations were scheduled in that time, or if a fault could not
 * be healed.
 */
public record Availability(double atLeast) implements Check {
  public Availability {
    PromiseBounds.fraction("availability", atLeast);
  }

  @Override
  public String promise() {
    return "availability";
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
    List<Event.ClientOperation> scheduled =
        run.operations().stream()
            .filter(o -> from <= o.scheduledNs() && o.scheduledNs() < to)
            .filter(o -> o.path().equals(Run.PRIMARY) || o.path().equals(Run.REPLICAS))
            .toList();
    List<Event.ClientOperation> during =
        scheduled.stream().filter(o -> isDuringFault(run, o)).toList();
    List<Event.ClientOperation> outside =
        scheduled.stream().filter(o -> !isDuringFault(run, o)).toList();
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
    if (!scheduled.isEmpty() && share(scheduled) < atLeast && run.unhealedNs().isEmpty()) {
      findings.violation(sentence, List.of(), from, to);
    }
    return findings.verdict(sentence);
  }

  private static boolean isDuringFault(Run run, Event.ClientOperation operation) {
    return run.faults().stream()
        .anyMatch(f -> f.inForce(operation.scheduledNs(), operation.scheduledNs(), 0));
  }

  private static double share(List<Event.ClientOperation> operations) {
    return (double) operations.stream().filter(Run::isServed).count()
        / Math.max(1, operations.size());
  }
}
