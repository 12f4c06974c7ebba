package dev.ordeal.allure;

import dev.ordeal.analysis.Degradation;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WriteLatency;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.VerdictTable;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.promises.Promises;
import dev.ordeal.safety.SafetyFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The names, tags and status messages of Allure results. The categories of {@link ResultsFolder}
 * match them.
 */
final class AllureText {
  /** The name prefix and tag of a run that broke a promise as expected. */
  static final String BROKEN_AS_EXPECTED = "broken as expected";

  /** The name prefix and tag of a run that was inconclusive as expected. */
  static final String INCONCLUSIVE_AS_EXPECTED = "inconclusive as expected";

  private AllureText() {}

  /** {@code writes-out: broken, as expected}. */
  static String headline(Verdict verdict, Expected expected) {
    List<Outcome> expectedOutcomes = expected.of(verdict.promise());
    String outcomes =
        expectedOutcomes.stream().map(Outcome::text).collect(Collectors.joining(" or "));
    String suffix =
        expected.isSurprise(verdict)
            ? ", expected " + outcomes
            : expectedOutcomes.size() > 1
                ? ", as expected (" + outcomes + ")"
                : expectedOutcomes.contains(Outcome.PASS) ? "" : ", as expected";
    return verdict.promise() + ": " + verdict.outcome().text() + suffix;
  }

  /**
   * {@link #BROKEN_AS_EXPECTED} or {@link #INCONCLUSIVE_AS_EXPECTED}; empty if every promise held
   * or a verdict is unexpected.
   */
  static Optional<String> expectedTag(List<Verdict> verdicts, Expected expected) {
    if (verdicts.stream().anyMatch(expected::isSurprise)) {
      return Optional.empty();
    }
    return switch (Judge.overall(verdicts)) {
      case PASS -> Optional.empty();
      case INCONCLUSIVE -> Optional.of(INCONCLUSIVE_AS_EXPECTED);
      case FAIL -> Optional.of(BROKEN_AS_EXPECTED);
    };
  }

  /**
   * The result first, since reports cut long names: {@code broken as expected (leaders-at-once),
   * writes out 20.37 s: a title}.
   */
  static String name(
      Evidence evidence,
      List<Verdict> verdicts,
      Expected expected,
      List<SafetyFinding> safety,
      Figure writesOut) {
    String result = abortReason(evidence).map(_ -> "aborted").orElse(result(verdicts, expected));
    return SafetyFinding.qualified(result, result.equals(Outcome.PASS.text()), safety)
        + (writesOut.hasValue() ? ", writes out " + writesOut.text() : "")
        + ": "
        + evidence.run().scenario();
  }

  private static String result(List<Verdict> verdicts, Expected expected) {
    Outcome overall = Judge.overall(verdicts);
    List<Verdict> surprises = verdicts.stream().filter(expected::isSurprise).toList();
    if (overall == Outcome.PASS && !surprises.isEmpty()) {
      return overall.text() + " unexpectedly" + promises(surprises);
    }
    String result = expectedTag(verdicts, expected).orElse(overall.text());
    return overall == Outcome.PASS
        ? result
        : result + promises(verdicts.stream().filter(each -> each.outcome() == overall).toList());
  }

  private static String promises(List<Verdict> verdicts) {
    return verdicts.stream()
        .sorted(Promises.worstFirst())
        .map(Verdict::promise)
        .collect(Collectors.joining(", ", " (", ")"));
  }

  /** The top-level group, which keeps worlds, agents, their times and stores apart. */
  static String group(RunDescription run) {
    String world =
        switch (run.world()) {
          case "simulated" -> "Simulated";
          case "existing" -> "On an existing cluster";
          default -> "In containers";
        };
    return world + ": " + TestIdentity.setting(run);
  }

  /** A line for each expected verdict other than a pass. */
  static String expectations(List<Verdict> verdicts, Expected expected) {
    return verdicts.stream()
        .filter(verdict -> verdict.outcome() != Outcome.PASS && !expected.isSurprise(verdict))
        .sorted(Promises.worstFirst())
        .map(verdict -> headline(verdict, expected) + ". " + verdict.words())
        .collect(Collectors.joining("\n"));
  }

  /** A line for an aborted run, and one for each unexpected verdict. */
  static String surprises(Evidence evidence, List<Verdict> verdicts, Expected expected) {
    List<String> lines = new ArrayList<>();
    abortReason(evidence).ifPresent(reason -> lines.add("harness: " + reason));
    verdicts.stream()
        .filter(expected::isSurprise)
        .sorted(Promises.worstFirst())
        .forEach(verdict -> lines.add(headline(verdict, expected) + ". " + verdict.words()));
    return String.join("\n", lines);
  }

  /** Why the run did not complete; empty if it did. */
  static Optional<String> abortReason(Evidence evidence) {
    List<Event.RunEnded> ends = evidence.of(Event.RunEnded.class).toList();
    if (ends.isEmpty()) {
      return Optional.of(
          "the run did not finish: Ordeal was killed or could not write its evidence");
    }
    var end = ends.getLast();
    return end.completed() ? Optional.empty() : Optional.of("the run was aborted: " + end.reason());
  }

  /**
   * The verdicts as a plain-text table, each with its explanation below it, and the write latency.
   */
  static String table(Evidence evidence, List<Verdict> verdicts) {
    VerdictTable table = VerdictTable.of(verdicts);
    var text = new StringBuilder("overall: " + table.overall().text() + "\n\n");
    for (VerdictTable.Row row : table.rows()) {
      text.append(
          String.format(
              Locale.ROOT,
              "%-12s  %-28s  %-24s  %s%n",
              row.outcome().text(),
              row.promise(),
              row.bound(),
              row.measured()));
      text.append("              ").append(row.words()).append(System.lineSeparator());
    }
    text.append(System.lineSeparator()).append(WriteLatency.of(evidence).summary());
    Degradation.beyondOutage(Run.of(evidence))
        .map(Degradation::warning)
        .ifPresent(warning -> text.append(System.lineSeparator()).append(warning));
    return text.append(System.lineSeparator()).toString();
  }
}
