package dev.ordeal.cli.output;

import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.SafetyFinding;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSetSummary;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Texts shared by the printers of trials. */
final class TrialText {
  /** The unit of figures that are times. */
  static final String SECONDS = "s";

  private TrialText() {}

  /** The number of trials of a set by outcome. */
  static String outcomes(TrialSetSummary summary) {
    List<String> counts = new ArrayList<>();
    count(counts, summary.count(Outcome.PASS), Outcome.PASS.text());
    count(counts, summary.count(Outcome.FAIL), Outcome.FAIL.text());
    count(counts, summary.count(Outcome.INCONCLUSIVE), Outcome.INCONCLUSIVE.text());
    count(counts, summary.notRun(), "failed to run");
    return "%s under %s: %s%s."
        .formatted(
            summary.set().name(),
            summary.set().label(),
            SafetyFinding.qualified(
                String.join(", ", counts),
                counts.size() == 1 && summary.count(Outcome.PASS) > 0,
                summary.safety()),
            summary.asExpected() > 0
                ? "; " + summary.asExpected() + " broken or inconclusive as expected"
                : "");
  }

  /**
   * The commands that repeat the trials that did not hold; one for each range of consecutive seeds.
   */
  static List<String> repeatCommands(List<FinishedTrial> all) {
    List<FinishedTrial> notHeld = all.stream().filter(trial -> !trial.held()).toList();
    List<String> lines = new ArrayList<>();
    int first = 0;
    for (int next = 1; next <= notHeld.size(); next++) {
      if (next == notHeld.size() || !follows(notHeld.get(next), notHeld.get(next - 1))) {
        FinishedTrial firstTrial = notHeld.get(first);
        lines.add("Repeat: " + firstTrial.set().again(next - first, firstTrial.seed()));
        first = next;
      }
    }
    return lines;
  }

  private static boolean follows(FinishedTrial next, FinishedTrial last) {
    return next.set().equals(last.set()) && next.seed() == last.seed() + 1;
  }

  /** Adds {@code 3 held} to {@code counts}, unless there are no such trials. */
  static void count(List<String> counts, long trials, String label) {
    if (trials > 0) {
      counts.add(trials + " " + label);
    }
  }

  /** {@code 2.700 s}, {@code at least 17.431 s} or {@code unknown}. */
  static String seconds(Figure time) {
    return time.text(value -> String.format(Locale.ROOT, "%.3f s", value));
  }

  /** The same without the unit. */
  static String number(Figure time) {
    return time.text(value -> String.format(Locale.ROOT, "%.3f", value));
  }

  /**
   * {@code 9 held, 3 broken}, followed by any harm.
   *
   * @param skipped how many scenarios could not be run on the environment
   */
  static String total(List<FinishedTrial> all, int skipped) {
    List<String> counts = new ArrayList<>();
    for (Outcome outcome : Outcome.values()) {
      count(
          counts,
          all.stream()
              .flatMap(trial -> trial.judgement().stream())
              .filter(judgement -> judgement.outcome() == outcome)
              .count(),
          outcome.text());
    }
    count(counts, all.stream().filter(each -> each.judgement().isEmpty()).count(), "failed to run");
    count(counts, skipped, "skipped (see the notes above)");
    return SafetyFinding.qualified(
        counts.isEmpty() ? "nothing was run" : String.join(", ", counts),
        all.stream().allMatch(FinishedTrial::held),
        FinishedTrial.safetyOf(all));
  }

  /** The end of the output: each set, the commands that repeat trials, the page, and the total. */
  static void printEnd(PrintWriter out, List<FinishedTrial> all, Optional<Path> page) {
    TrialSetSummary.each(all).forEach(summary -> out.println(outcomes(summary)));
    repeatCommands(all).forEach(out::println);
    page.ifPresent(file -> out.println("page: " + file));
    out.println("In all: " + total(all, 0) + ".");
    out.flush();
  }
}
