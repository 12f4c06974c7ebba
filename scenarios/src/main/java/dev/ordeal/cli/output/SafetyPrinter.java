package dev.ordeal.cli.output;

import com.github.freva.asciitable.ColumnData;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.terminal.TextTable;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.trials.TrialSetSummary;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Prints the safety facts of several trials, before their verdicts. */
final class SafetyPrinter {

  private SafetyPrinter() {}

  private record Row(TrialSet set, List<SafetyFinding> findings) {

    String text(String fact) {
      return findings.stream()
          .filter(each -> each.name().equals(fact))
          .map(each -> TerminalText.line(each.text()))
          .findFirst()
          .orElse("unknown");
    }
  }

  /** Several sets get a row each; the conditions are stated once for all. */
  static void print(PrintWriter out, List<FinishedTrial> all) {
    List<Row> rows =
        TrialSetSummary.bySet(all)
            .map(trials -> new Row(trials.getFirst().set(), FinishedTrial.safetyOf(trials)))
            .toList();
    List<SafetyFinding> together = new ArrayList<>(FinishedTrial.safetyOf(all));
    out.println();
    if (rows.size() > 1) {
      List<ColumnData<Row>> columns = new ArrayList<>();
      columns.add(TextTable.text("scenario", row -> row.set().name()));
      if (rows.stream().map(row -> row.set().name()).distinct().count() < rows.size()) {
        columns.add(TextTable.text("agent", row -> row.set().label()));
      }
      SafetyFinding.FACTS.forEach(fact -> columns.add(TextTable.text(fact, row -> row.text(fact))));
      out.println(TextTable.bordered(rows, columns));
      together.removeIf(each -> SafetyFinding.FACTS.contains(each.name()));
    }
    new ResultLines(out).print(together);
  }
}
