package dev.ordeal.cli.commands;

import dev.ordeal.checks.Outcome;
import dev.ordeal.cli.output.TrialLines;
import dev.ordeal.cli.results.TrialResults;
import dev.ordeal.evidence.Event;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.PhaseTimes;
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
import java.util.function.Consumer;

/** A list of trials in the order in which they are played. */
record TrialOrder(List<NextTrial> stops) {
  TrialOrder {
    stops = List.copyOf(stops);
  }

  /** A trial that is still to be played. */
  record NextTrial(TrialSet set, long seed) {}

  /**
   * Alternates between the sets after every {@code block} trials, until each has played {@code
   * count}. All sets get the same seeds.
   *
   * @param block at least 1; {@code count} to play one set to its end before the next
   */
  static TrialOrder interleaved(List<TrialSet> sets, long first, int count, int block) {
    List<NextTrial> stops = new ArrayList<>();
    for (int blockStart = 0; blockStart < count; blockStart += block) {
      for (TrialSet set : sets) {
        for (int i = blockStart; i < Math.min(count, blockStart + block); i++) {
          stops.add(new NextTrial(set, first + i));
        }
      }
    }
    return new TrialOrder(stops);
  }

  /**
   * Plays all trials, or those before an interruption, and writes their results.
   *
   * @param isSameCluster as in {@link TrialSeries}
   */
  List<FinishedTrial> play(long first, Path folder, boolean isSameCluster, PrintWriter out) {
    out.println(stops.size() + " trials, first seed: " + first + ", folder: " + folder);
    List<FinishedTrial> all = new ArrayList<>();
    var lines = new TrialLines(out, stops.size());
    var times = new PhaseTimes();
    World world = RealWorld.of(first);
    try (var series = new TrialSeries(folder, first, isSameCluster);
        var _ = SignalHandler.install(series::interrupt, series::close)) {
      for (NextTrial stop : stops) {
        if (!series.isInterrupted()) {
          lines.printStart(stop.set(), stop.seed());
          List<Consumer<Event>> listeners = new ArrayList<>(lines.live(stop.set()));
          listeners.add(times);
          Moment begun = world.monotonic();
          FinishedTrial played = series.run(stop.set(), stop.seed(), listeners);
          boolean inContainers = stop.set().delays().isEmpty();
          times.endTrial(
              world.monotonic().since(begun), inContainers && played.judgement().isPresent());
          lines.printEnd(played);
          all.add(played);
        }
      }
      TrialResults.write(all, stops.size(), folder);
      TrialsOverview.write(all, folder);
    }
    if (!times.text().isEmpty()) {
      out.println(times.text());
    }
    return all;
  }

  /**
   * The exit code of the worst outcome; {@link ExitCode#COULD_NOT_RUN} if a trial could not be
   * played.
   */
  ExitCode exitCode(List<FinishedTrial> all) {
    if (all.size() < stops.size()
        || all.stream().anyMatch(played -> played.judgement().isEmpty())) {
      return ExitCode.COULD_NOT_RUN;
    }
    return all.stream()
        .flatMap(played -> played.judgement().stream())
        .map(judgement -> judgement.outcome())
        .reduce(Outcome::worse)
        .map(ExitCode::of)
        .orElse(ExitCode.HELD);
  }
}
