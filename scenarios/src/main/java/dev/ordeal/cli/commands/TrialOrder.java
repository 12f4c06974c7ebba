package dev.ordeal.cli.commands;

import dev.ordeal.checks.Outcome;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.cli.output.TrialLines;
import dev.ordeal.cli.results.TrialResults;
import dev.ordeal.engine.Judgement;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.drill.Drill;
import dev.ordeal.evidence.Event;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.PhaseTimes;
import dev.ordeal.trials.Reuse;
import dev.ordeal.trials.SkippedScenario;
import dev.ordeal.trials.TrialSeries;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.trials.TrialsOverview;
import dev.ordeal.world.Moment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A list of trials in the order in which they are run. */
record TrialOrder(List<NextTrial> trials) {
  TrialOrder {
    trials = List.copyOf(trials);
  }

  /** A trial that is still to be run. */
  record NextTrial(TrialSet set, long seed) {}

  /**
   * Alternates between the sets after every {@code block} trials, until each has run {@code count}.
   * All sets get the same seeds.
   *
   * @param block at least 1; {@code count} to run one set to its end before the next
   */
  static TrialOrder interleaved(List<TrialSet> sets, long first, int count, int block) {
    List<NextTrial> trials = new ArrayList<>();
    for (int blockStart = 0; blockStart < count; blockStart += block) {
      for (TrialSet set : sets) {
        for (int i = blockStart; i < Math.min(count, blockStart + block); i++) {
          trials.add(new NextTrial(set, first + i));
        }
      }
    }
    return new TrialOrder(trials);
  }

  /** Runs all trials, or those before an interruption, and writes their results. */
  List<FinishedTrial> run(
      long first, Path folder, TrialOptions options, Optional<Drill> drill, PrintWriter out) {
    options.notes().forEach(out::println);
    out.println(
        TerminalText.count(trials.size(), "trial")
            + ", first seed: "
            + first
            + ", folder: "
            + folder);
    List<FinishedTrial> all = new ArrayList<>();
    var lines = new TrialLines(out, trials.size());
    var times = new PhaseTimes();
    var series = new TrialSeries(folder, first, Reuse.of(options.isSameCluster()), drill);
    try (var _ = SignalHandler.install(series::interrupt, series::close);
        series) {
      try {
        series.repeat(trials.size(), i -> all.add(run(trials.get(i), series, lines, times)));
      } catch (UnsupportedProject refusal) {
        if (!all.isEmpty()) {
          write(all, options, folder);
        }
        throw refusal;
      }
      write(all, options, folder);
    }
    if (!times.text().isEmpty()) {
      out.println(times.text());
    }
    return all;
  }

  private static FinishedTrial run(
      NextTrial next, TrialSeries series, TrialLines lines, PhaseTimes times) {
    lines.printStart(next.set(), next.seed());
    List<Consumer<Event>> listeners = new ArrayList<>(lines.live(next.set()));
    listeners.add(times);
    World clock = RealWorld.of(next.seed());
    Moment begun = clock.monotonic();
    FinishedTrial trial = series.attempt(next.set(), next.seed(), listeners);
    boolean inContainers = next.set().delays().isEmpty();
    times.endTrial(clock.monotonic().since(begun), inContainers && trial.judgement().isPresent());
    lines.printEnd(trial);
    return trial;
  }

  private void write(List<FinishedTrial> all, TrialOptions options, Path folder) {
    TrialResults.write(all, options.skipped(), trials.size(), folder);
    TrialsOverview.write(all, options.skipped(), folder);
  }

  /**
   * The exit code of the worst outcome. A broken promise counts even if other trials could not be
   * run.
   *
   * @param skipped the scenarios that do not apply, and so were not judged
   */
  ExitCode exitCode(List<FinishedTrial> all, List<SkippedScenario> skipped, Optional<Drill> drill) {
    Optional<ExitCode> worst = worstOutcome(all);
    if (worst.equals(Optional.of(ExitCode.BROKEN))) {
      return ExitCode.BROKEN;
    }
    if (all.size() < trials.size() && drill.flatMap(Drill::stopReason).isPresent()) {
      return worst.isPresent() ? ExitCode.INCONCLUSIVE : ExitCode.COULD_NOT_RUN;
    }
    if (all.size() < trials.size() || all.stream().anyMatch(trial -> trial.judgement().isEmpty())) {
      return ExitCode.COULD_NOT_RUN;
    }
    return worst.filter(_ -> skipped.isEmpty()).orElse(ExitCode.INCONCLUSIVE);
  }

  /** The exit code for the worst outcome among {@code all}; empty if none was judged. */
  static Optional<ExitCode> worstOutcome(List<FinishedTrial> all) {
    return all.stream()
        .flatMap(trial -> trial.judgement().stream())
        .map(Judgement::outcome)
        .reduce(Outcome::worse)
        .map(ExitCode::of);
  }
}
