package dev.ordeal.checks;

import dev.ordeal.evidence.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reports operations served by the wrong node, with one sentence and witness for each node. */
final class MisroutedOperations {
  private MisroutedOperations() {}

  /**
   * @param finding records each sentence as a violation, or as a gap if the routing is uncertain
   */
  static void report(
      List<Event.ClientOperation> wrong, String what, Findings findings, Consumer<String> finding) {
    TreeMap<String, List<Event.ClientOperation>> byNode = new TreeMap<>();
    for (var operation : wrong) {
      operation
          .servedBy()
          .ifPresent(node -> byNode.computeIfAbsent(node, n -> new ArrayList<>()).add(operation));
    }
    byNode.forEach((node, operations) -> {
      long from = operations.stream().mapToLong(o -> o.sentNs()).min().orElseThrow();
      long to = operations.stream().mapToLong(o -> o.atNs()).max().orElseThrow();
      String sentence =
          "%s served %d %s, %s".formatted(node, operations.size(), what, CheckText.from(from, to));
      finding.accept(sentence);
      findings.cite(sentence, List.of(node), from, to);
    });
  }
}
