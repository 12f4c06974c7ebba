package dev.ordeal.checks;

import dev.ordeal.evidence.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reports operations served by the wrong node, with one violation and witness for each node. */
final class MisroutedOperations {
  private MisroutedOperations() {}

  static void tell(List<Event.ClientOperation> wrong, String what, String why, Findings findings) {
    report(wrong, what, why, findings, findings::convict);
  }

  /** Reports operations that may have been served by the wrong node as gaps in the evidence. */
  static void doubt(
      List<Event.ClientOperation> doubtful, String what, String why, Findings findings) {
    report(doubtful, what, why, findings, findings::blind);
  }

  private static void report(
      List<Event.ClientOperation> wrong,
      String what,
      String why,
      Findings findings,
      Consumer<String> finding) {
    TreeMap<String, List<Event.ClientOperation>> byNode = new TreeMap<>();
    for (var operation : wrong) {
      operation
          .servedBy()
          .ifPresent(node -> byNode.computeIfAbsent(node, n -> new ArrayList<>()).add(operation));
    }
    byNode.forEach((node, operations) -> {
      long from = operations.stream().mapToLong(o -> o.sentNs()).min().orElseThrow();
      long to = operations.stream().mapToLong(o -> o.atNs()).max().orElseThrow();
      String words =
          "%s served %d %s %s, %s"
              .formatted(node, operations.size(), what, why, CheckText.from(from, to));
      finding.accept(words);
      findings.witness(words, List.of(node), from, to);
    });
  }
}
