package dev.ordeal.cli.commands;

import dev.ordeal.calibration.TestBench;
import dev.ordeal.certificate.InstrumentError;
import dev.ordeal.certificate.TrialSafety;
import dev.ordeal.certify.CertificationPlan;
import dev.ordeal.certify.CertificationRun;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.certify.StoredTrial;
import dev.ordeal.cli.output.CertificationPrinter;
import dev.ordeal.cli.output.TrialLines;
import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.plan.RunningCluster;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.Reuse;
import dev.ordeal.trials.TrialSeries;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.World;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Runs the remaining trials of a certification and prints the progress. */
final class CertificationSession {
  /** Scenarios alternate after this many trials, so that all see the same machine load. */
  private static final int BLOCK = 10;

  private final CertificationState state;
  private final CertificationRun run;
  private final World clocks;
  private final CertificationPrinter printer;
  private final PrintWriter out;
  private final List<TrialOrder.NextTrial> needed;
  private int completed;

  /**
   * @param sets the scenarios of the plan
   * @param clocks used only for its clocks
   */
  CertificationSession(
      CertificationState state, List<TrialSet> sets, World clocks, PrintWriter out) {
    this.state = state;
    this.clocks = clocks;
    this.out = out;
    run = new CertificationRun(state, sets, clocks);
    printer = new CertificationPrinter(out, state.plan());
    CertificationPlan plan = state.plan();
    needed =
        TrialOrder.interleaved(sets, plan.firstSeed(), plan.trials(), BLOCK).trials().stream()
            .filter(next -> run.needs(next.set(), next.seed()))
            .toList();
  }

  /**
   * Runs the trials, until every result is decided.
   *
   * @return false if it was interrupted
   */
  boolean runTrials(Optional<Drill> drill) {
    printer.printPlan();
    if (needed.isEmpty()) {
      return true;
    }
    out.println("%s trials left, folder: %s".formatted(needed.size(), state.folder()));
    if (!state.trials().isEmpty()) {
      printer.printProgress(run.progress(), clocks.wallClock(), left(needed.size()));
    }
    out.flush();
    if (state.plan().world().equals("containers")) {
      measureInstrument();
    }
    var series =
        TrialSeries.withoutPages(
            state.evidence(),
            state.plan().firstSeed(),
            Reuse.of(state.plan().hasSameCluster()),
            drill);
    Runnable requestEnd =
        () -> {
          series.requestEnd();
          System.err.println(
              "ordeal: waiting for the current trial to finish, because its result counts");
        };
    try (var _ =
            SignalHandler.install(
                state.plan().world().equals(RunningCluster.WORLD)
                    ? () -> cutOff(series)
                    : requestEnd,
                () -> abandon(series));
        series) {
      var lines = new TrialLines(out, needed.size());
      series.repeat(needed.size(), index -> runTrial(series, lines, index));
      if (!isCutShort(series)) {
        return true;
      }
      // Printed here, since the process ends with the signal handler.
      printer.printProgress(run.progress(), clocks.wallClock(), Duration.ZERO);
      printer.printSafety(state.trials());
      var _ = printer.printRefuted(run.progress());
      out.println("Interrupted; run the same command again to continue.");
      out.flush();
      return false;
    }
  }

  private boolean isCutShort(TrialSeries series) {
    return series.isEndRequested() || (series.isStopped() && !run.progress().hasEnded());
  }

  /** Removes the environment in the middle of a trial, which does not count then. */
  private void abandon(TrialSeries series) {
    run.abandon();
    series.close();
  }

  /** A drill ends at once; the certificate will count its trial as cut off. */
  private void cutOff(TrialSeries series) {
    run.abandon();
    series.interrupt();
  }

  private void runTrial(TrialSeries series, TrialLines lines, int index) {
    TrialOrder.NextTrial next = needed.get(index);
    // A result may be decided before the last trial.
    if (!run.needs(next.set(), next.seed())) {
      return;
    }
    lines.printStart(next.set(), next.seed());
    run.run(next.set(), next.seed(), (set, seed) -> series.attempt(set, seed, lines.live(set)))
        .ifPresentOrElse(
            trial ->
                lines.printEnd(
                    trial,
                    TrialSafety.findings(
                        state.trials().getLast().trial(), state.plan().promiseNames())),
            series::requestEnd);
    completed++;
    int remaining = needed.size() - index - 1;
    boolean isLast = remaining == 0 || run.progress().hasEnded() || isCutShort(series);
    if (!isLast && (completed == 1 || completed % BLOCK == 0)) {
      printer.printProgress(run.progress(), clocks.wallClock(), left(remaining));
    }
  }

  /** Once a day, since a certificate states the measurement error on the day of its trials. */
  private void measureInstrument() {
    Optional<LocalDate> last =
        CertificationState.instrument(state.folder())
            .map(error -> LocalDate.ofInstant(error.measured(), ZoneOffset.UTC));
    if (last.equals(Optional.of(LocalDate.ofInstant(clocks.wallClock(), ZoneOffset.UTC)))) {
      return;
    }
    out.println("Calibrating with outages of known length; this takes about a minute ...");
    out.flush();
    InstrumentError error = TestBench.instrumentError(state.folder().resolve("instrument"));
    CertificationState.write(state.folder(), error);
    out.printf(
        Locale.ROOT,
        "  measurement error: at most %.1f ms in %d outages%n",
        Math.abs(error.worstSeconds()) * 1e3,
        error.outages());
    out.flush();
  }

  /** How long {@code count} trials will take, estimated from the completed ones. */
  private Duration left(int count) {
    double each = state.trials().stream().mapToDouble(StoredTrial::seconds).average().orElse(0);
    return Duration.ofMillis(Math.round(each * count * 1e3));
  }
}
