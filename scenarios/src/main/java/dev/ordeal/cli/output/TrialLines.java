package dev.ordeal.cli.output;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.evidence.Event;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.terminal.EscapingPrinter;
import dev.ordeal.terminal.Terminal;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.StartNotes;
import dev.ordeal.trials.TrialSet;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Prints a line for every trial: the scenario at the start, and the outcome at the end. On a
 * terminal it shows meanwhile what happens now and what comes next. New notes on the environment
 * follow the line.
 */
public final class TrialLines {

  private final PrintWriter out;
  private final int total;
  private final boolean terminal;
  private final List<String> newNotes = new ArrayList<>();
  private final StartNotes notes = new StartNotes(newNotes::add);
  private int started;
  private String start = "";

  public TrialLines(PrintWriter out, int total) {
    this(out, total, Terminal.canClearLines());
  }

  TrialLines(PrintWriter out, int total, boolean terminal) {
    this.out = out;
    this.total = total;
    this.terminal = terminal;
  }

  public void printStart(TrialSet set, long seed) {
    started++;
    int width = Integer.toString(total).length();
    start =
        String.format(
            Locale.ROOT,
            "%" + width + "d/%d  %s under %s, seed %d: ",
            started,
            total,
            set.name(),
            set.label(),
            seed);
    out.print(start);
    out.flush();
  }

  /** The listeners for the events of the trial that began last. */
  public List<Consumer<Event>> live(TrialSet set) {
    var line = new LiveLine(set.scenario().steps());
    return isLive(set) ? List.of(event -> show(line, event), notes) : List.of(notes);
  }

  /** Several tasks call it at the same time. */
  private synchronized void show(LiveLine line, Event event) {
    line.accept(event);
    if (line.isDue(event.atNs())) {
      clearLine();
      // A line in the last column would wrap, and could not be cleared.
      int width = Terminal.width() - 1;
      String text = start + line.text(event.atNs(), width).strip();
      out.print(text.substring(0, Math.min(width, text.length())));
      out.flush();
    }
  }

  /** A simulated trial is over too quickly for a status line. */
  private boolean isLive(TrialSet set) {
    return terminal && set.delays().isEmpty();
  }

  public void printEnd(FinishedTrial trial) {
    printEnd(trial, trial.safety().findings());
  }

  /** The same for a trial of a certification, with the facts of its record. */
  public void printEnd(FinishedTrial trial, List<SafetyFinding> safety) {
    if (isLive(trial.set())) {
      clearLine();
      out.print(start);
    }
    out.println(
        trial
                .judgement()
                .map(judgement -> describe(judgement, trial.outage().getFirst()))
                .orElse("failed to run: " + trial.failure())
            + TerminalText.line(SafetyFinding.suffix(safety)));
    newNotes.forEach(out::println);
    newNotes.clear();
    out.flush();
  }

  private void clearLine() {
    if (out instanceof EscapingPrinter printer) {
      printer.clearLine();
    }
  }

  static String describe(Judgement judgement, Figure writesOut) {
    String asExpected = judgement.surprises().isEmpty() ? " as expected" : "";
    String outcome =
        switch (judgement.outcome()) {
          case PASS -> Outcome.PASS.text();
          case INCONCLUSIVE, FAIL ->
              judgement.outcome().text()
                  + asExpected
                  + ": "
                  + promisesWith(judgement, judgement.outcome());
        };
    return writesOut.hasValue()
        ? outcome + ", writes out " + TrialText.seconds(writesOut)
        : outcome;
  }

  /** The promises with this outcome, in their order. */
  static String promisesWith(Judgement judgement, Outcome outcome) {
    List<Verdict> found =
        judgement.verdicts().stream().filter(verdict -> verdict.outcome() == outcome).toList();
    return found.stream().map(Verdict::promise).collect(Collectors.joining(", "));
  }
}
