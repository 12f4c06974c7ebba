package dev.ordeal.cli.output;

import static dev.ordeal.terminal.TextTable.text;

import dev.ordeal.analysis.Degradation;
import dev.ordeal.analysis.Overload;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.WriteLatency;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.VerdictTable;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.terminal.TextTable;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Help.Ansi;

/** Prints the verdicts at the end of a run. */
public record VerdictPrinter(PrintWriter out, Ansi ansi) {

  /**
   * Prints the safety facts, the table of verdicts, the write latency, and explanations of the
   * promises that did not hold.
   */
  public void print(Judgement judgement, Evidence evidence, RunSafety facts) {
    List<SafetyFinding> safety = RunSafety.headlines(List.of(facts));
    out.println();
    new ResultLines(out).print(safety);
    out.println();
    out.println(
        TextTable.bordered(
            VerdictTable.of(judgement.verdicts()).rows(),
            List.of(
                text("promise", VerdictTable.Row::promise),
                text("promised", VerdictTable.Row::bound),
                text("verdict", row -> row.outcome().text()),
                text("expected", row -> alternatives(judgement.expected().of(row.promise()))),
                text("measured", VerdictTable.Row::measured))));
    out.println(WriteLatency.of(evidence).summary());
    lostSessions(evidence).ifPresent(out::println);
    for (Verdict verdict : judgement.verdicts()) {
      if (verdict.outcome() != Outcome.PASS) {
        out.println(
            coloured(verdict.outcome(), verdict.promise() + ": " + verdict.outcome().text() + ".")
                + " "
                + TerminalText.lines(verdict.words()));
      }
    }
    if (!judgement.expected().because().isEmpty()) {
      out.println(
          "Why this is expected: " + TerminalText.lines(judgement.expected().because().strip()));
    }
    Degradation.beyondOutage(Run.of(evidence)).map(Degradation::warning).ifPresent(out::println);
    out.println(summary(judgement, safety));
  }

  private static Optional<String> lostSessions(Evidence evidence) {
    List<Event.ClientInterrupted> all = evidence.list(Event.ClientInterrupted.class);
    long firstFaultNs = Run.of(evidence).firstFaultNs().orElse(Long.MAX_VALUE);
    return all.stream()
        .findFirst()
        .map(first ->
            "Idle clients lost %s, %d of them before any fault; the first error was %s."
                .formatted(
                    TerminalText.count(all.size(), "session"),
                    all.stream().filter(each -> each.failedNs() < firstFaultNs).count(),
                    TerminalText.line(first.error())));
  }

  private String summary(Judgement judgement, List<SafetyFinding> safety) {
    String summary =
        switch (judgement.outcome()) {
          case PASS -> SafetyFinding.qualified("Every promise held", true, safety) + ".";
          case INCONCLUSIVE ->
              SafetyFinding.qualified("Inconclusive: " + doubt(judgement), false, safety) + ".";
          case FAIL -> SafetyFinding.qualified("A promise was broken", false, safety) + ".";
        };
    String surprise = judgement.surprises().isEmpty() ? "" : " This result was not expected.";
    return coloured(SafetyFinding.colour(judgement.outcome(), safety), summary) + surprise;
  }

  private static String doubt(Judgement judgement) {
    return judgement.verdicts().stream().anyMatch(each -> each.words().startsWith(Overload.EXCUSE))
        ? "a time exceeded its bound on an overloaded machine"
        : "insufficient evidence";
  }

  private String coloured(Outcome outcome, String text) {
    String style =
        switch (outcome) {
          case PASS -> "bold,green";
          case INCONCLUSIVE -> "bold,yellow";
          case FAIL -> "bold,red";
        };
    return ansi.string("@|" + style + " " + text.replace("|", "") + "|@");
  }

  private static String alternatives(List<Outcome> outcomes) {
    return outcomes.stream().map(Outcome::text).collect(Collectors.joining(" or "));
  }
}
