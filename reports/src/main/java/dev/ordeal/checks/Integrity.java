package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.IntegrityChecked.Subject;
import java.util.List;

/** Holds if the audit at the end of the run finds the stored data intact. */
public record Integrity(Subject subject) implements Check {
  @Override
  public String promise() {
    return switch (subject) {
      case RELATIONS -> "data-intact";
      case REPLICAS -> "replicas-identical";
      case ARCHIVE -> "archive-complete";
    };
  }

  @Override
  public String bound() {
    return switch (subject) {
      case RELATIONS -> "no corruption";
      case REPLICAS -> "no differing table";
      case ARCHIVE -> "no missing WAL";
    };
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Event.IntegrityChecked> results =
        run.evidence()
            .of(Event.IntegrityChecked.class)
            .filter(each -> each.subject() == subject)
            .toList();
    for (Event.IntegrityChecked each : results) {
      if (each.intact().isEmpty()) {
        findings.gap("The check on " + each.node() + " has no result: " + each.words());
      } else if (!each.intact().get()) {
        findings.violation(each.words(), List.of(each.node()), each.atNs(), each.atNs());
      }
    }
    if (results.isEmpty()) {
      findings.gap(
          "The data is checked only if the scenario promises this, and the cluster settles");
    } else if (subject != Subject.ARCHIVE) {
      int nodes = run.evidence().run().nodes().size();
      findings.needAtLeast(
          subject == Subject.REPLICAS ? nodes - 1 : nodes,
          results.stream().map(Event.IntegrityChecked::node).distinct().count(),
          "nodes were checked");
    }
    return findings.verdict("The check at the end of the run found " + bound());
  }
}
