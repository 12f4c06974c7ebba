package dev.ordeal.cli.output;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.ColumnData;
import com.github.freva.asciitable.HorizontalAlign;
import com.github.freva.asciitable.OverflowBehaviour;
import dev.ordeal.analysis.WriteLatency;
import dev.ordeal.certificate.SafetyFinding;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.VerdictTable;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.terminal.TextTable;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Help.Ansi;

/** Prints the verdicts at the end of a run. */
public final class VerdictPrinter {
  private static final int WIDEST_CELL = 64;

  private final PrintWriter out;
  private final Ansi ansi;

  public VerdictPrinter(PrintWriter out, Ansi ansi) {
    this.out = out;
    this.ansi = ansi;
  }

  /**
   * Prints the table of verdicts, the write latency, and explanations of the promises that did not
   * hold.
   */
  public void print(Judgement judgement, Evidence evidence) {
    print(judgement, evidence, List.of());
  }

  /** The same for a trial of a certification, with its lost writes and split brain. */
  public void print(Judgement judgement, Evidence evidence, List<SafetyFinding> safety) {
    out.println();
    out.println(
        TextTable.of(
            AsciiTable.BASIC_ASCII_NO_DATA_SEPARATORS,
            VerdictTable.of(judgement.verdicts()).rows(),
            List.of(
                column("promise", VerdictTable.Row::promise),
                column("promised", VerdictTable.Row::bound),
                column("verdict", row -> row.outcome().text()),
                column("expected", row -> words(judgement.expected().of(row.promise()))),
                column("measured", VerdictTable.Row::measured))));
    out.println(WriteLatency.of(evidence).words());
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
          "Expected because: " + TerminalText.lines(judgement.expected().because().strip()));
    }
    new ResultLines(out).print(safety);
    out.println(summary(judgement, safety));
  }

  private String summary(Judgement judgement, List<SafetyFinding> safety) {
    String summary =
        switch (judgement.outcome()) {
          case PASS -> SafetyFinding.qualified("Every promise held", true, safety) + ".";
          case INCONCLUSIVE -> "Inconclusive: insufficient evidence.";
          case FAIL -> "A promise was broken.";
        };
    String surprise =
        judgement.surprises().isEmpty() ? "" : " This was not expected of this agent.";
    return coloured(SafetyFinding.colour(judgement.outcome(), safety), summary) + surprise;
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

  private static String words(List<Outcome> outcomes) {
    return outcomes.stream().map(Outcome::text).collect(Collectors.joining(" or "));
  }

  private static ColumnData<VerdictTable.Row> column(
      String header, Function<VerdictTable.Row, String> cell) {
    return new Column()
        .header(header.toLowerCase(Locale.ROOT))
        .headerAlign(HorizontalAlign.LEFT)
        .dataAlign(HorizontalAlign.LEFT)
        .maxWidth(WIDEST_CELL, OverflowBehaviour.NEWLINE)
        .with(cell);
  }
}
