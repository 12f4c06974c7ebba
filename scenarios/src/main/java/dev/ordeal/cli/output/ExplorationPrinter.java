package dev.ordeal.cli.output;

import dev.ordeal.explore.Exploration;
import dev.ordeal.explore.ExplorationState;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.Simulation;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints the progress and the result of an exploration. */
public record ExplorationPrinter(PrintWriter out) {
  private static final int RARE_RULES = 5;

  public void line(Exploration.Progress progress) {
    out.printf(
        Locale.ROOT,
        "%8d schedules, %d runs, %.1f runs/s, %d cluster states, %d agent rules, %d broken%n",
        progress.runs(),
        progress.simulations(),
        progress.seconds() > 0 ? progress.simulations() / progress.seconds() : 0,
        progress.states(),
        progress.rules(),
        progress.found());
    out.flush();
  }

  /** Prints the result; the exit code is {@link ExitCode#BROKEN} if a promise was broken. */
  public ExitCode print(ExplorationState state) {
    out.println();
    out.printf(
        Locale.ROOT,
        "%s (%s) in %s and %.0f s: %d broken, %d inconclusive.%n%d distinct cluster"
            + " states; %s repeated to check determinism.%n",
        TerminalText.count(state.runs(), "schedule"),
        seeds(state) + state.store().map(store -> ", on " + store.title()).orElse(""),
        TerminalText.count(state.plays(), "run"),
        state.seconds(),
        state.found().size(),
        state.unsaid(),
        state.states().size(),
        TerminalText.count(state.repeated(), "schedule"));
    rules(state);
    for (ExplorationState.Found found : state.found()) {
      out.println();
      out.printf(
          "%s: broken by a schedule of %d steps: %s%n",
          found.promise(), found.steps(), found.words());
      out.println("File: " + found.file());
      out.println("Repeat: " + found.command());
    }
    boolean hasVerdict = state.runs() > state.unsaid();
    if (state.found().isEmpty()) {
      out.println(
          hasVerdict ? "No promise was broken." : "Inconclusive: no schedule was judged in full.");
    }
    out.flush();
    if (!state.found().isEmpty()) {
      return ExitCode.BROKEN;
    }
    return hasVerdict ? ExitCode.HELD : ExitCode.INCONCLUSIVE;
  }

  /** Merged shards may have stopped at different seeds, so there is no last seed. */
  private static String seeds(ExplorationState state) {
    return state.hasSeveralShards()
        ? "seeds from " + state.first()
        : "seeds " + state.first() + " to " + (state.next() - 1);
  }

  private void rules(ExplorationState state) {
    List<String> rare =
        state.rules().entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.naturalOrder()))
            .limit(RARE_RULES)
            .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
            .toList();
    out.println("Least used agent rules (number of schedules): " + String.join(", ", rare));
    List<String> never =
        Simulation.rules().stream().filter(name -> !state.rules().containsKey(name)).toList();
    out.println("Agent rules never used: " + (never.isEmpty() ? "none" : String.join(", ", never)));
  }
}
