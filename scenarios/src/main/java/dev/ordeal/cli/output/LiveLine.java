package dev.ordeal.cli.output;

import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Phase;
import dev.ordeal.language.Step;
import dev.ordeal.terminal.TerminalText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Describes on one line what a run does now and what comes next: {@code 12.3 s, 1203 writes, 4
 * failed | step 1 of 3: power-off: leader | next: start: the-powered-off}.
 */
final class LiveLine {
  private static final long INTERVAL_NS = 250_000_000;

  private final List<String> steps;
  private Phase phase = Phase.START;
  private Optional<Integer> current = Optional.empty();
  private int started;
  private long acknowledged;
  private long failed;
  private long shownNs;

  LiveLine(List<Step> steps) {
    this.steps = steps.stream().map(step -> TerminalText.line(step.text())).toList();
  }

  void accept(Event event) {
    switch (event) {
      case Event.PhaseStarted begun -> phase = begun.phase();
      case Event.StepStarted step -> {
        current = Optional.of(step.index());
        started = step.index() + 1;
      }
      case Event.StepEnded step -> current = current.filter(index -> index != step.index());
      case Event.ClientOperation write when write.kind() == OperationKind.APPEND -> {
        if (write.outcome() == ClientOutcome.OK) {
          acknowledged++;
        } else {
          failed++;
        }
      }
      default -> {}
    }
  }

  /** Whether the line should be printed again at {@code ns}; true at most four times a second. */
  boolean isDue(long ns) {
    if (ns - shownNs < INTERVAL_NS) {
      return false;
    }
    shownNs = ns;
    return true;
  }

  /** The line at {@code ns} after the start of the run, at most {@code width} characters long. */
  String text(long ns, int width) {
    String line =
        String.format(
            Locale.ROOT,
            "%8.1f s, %d writes, %d failed | %s | next: %s",
            ns / 1e9,
            acknowledged,
            failed,
            now(),
            next());
    return line.length() <= width ? line : line.substring(0, width - 1) + "…";
  }

  private String now() {
    return current
        .filter(index -> index < steps.size())
        .map(index -> "step %d of %d: %s".formatted(index + 1, steps.size(), steps.get(index)))
        .orElseGet(() ->
            switch (phase) {
              case START -> "starting the environment";
              case WARM_UP -> "warming up";
              case FAULTS -> started == 0 ? "before the first step" : "between steps";
              case HEAL -> "healing all faults";
              case SETTLE -> "waiting until all replicas stream again";
              case COLLECT -> "reading the data of all nodes";
            });
  }

  private String next() {
    return switch (phase) {
      case START -> "warming up";
      case WARM_UP, FAULTS -> started < steps.size() ? steps.get(started) : "healing all faults";
      case HEAL -> "waiting for recovery";
      case SETTLE -> "reading the data of all nodes";
      case COLLECT -> "the verdict";
    };
  }
}
