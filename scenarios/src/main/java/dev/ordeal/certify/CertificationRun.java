package dev.ordeal.certify;

import dev.ordeal.checks.Outcome;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.Folders;
import dev.ordeal.trials.FullDisk;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Runs the planned trials of a certification that are still needed, and records each before the
 * next one begins.
 */
public final class CertificationRun {
  private final CertificationState state;
  private final CertificationProgress progress;
  private final TrialRecorder recorder;
  private final World world;
  private Optional<TestMachine> lastMachine;
  private Optional<UnrecordedTrial> current = Optional.empty();
  private boolean isAbandoned;

  /**
   * @param sets the scenarios of the plan
   * @param world of which only the clocks are used
   */
  public CertificationRun(CertificationState state, List<TrialSet> sets, World world) {
    this.state = state;
    this.world = world;
    progress = new CertificationProgress(state.plan(), state.trials());
    recorder = new TrialRecorder(state.plan(), state.folder());
    lastMachine = lastMachine(state.trials());
    if (!state.trials().isEmpty()) {
      // The process may have ended between recording this trial and removing its folder.
      StoredTrial last = state.trials().getLast();
      sets.stream()
          .filter(set -> set.name().equals(last.trial().scenario()))
          .map(set -> state.evidence().resolve(set.folder(last.trial().seed())))
          .forEach(run -> removeUnlessKept(last, run));
    }
  }

  private static Optional<TestMachine> lastMachine(List<StoredTrial> trials) {
    return trials.stream().flatMap(trial -> trial.machine().stream()).reduce((_, last) -> last);
  }

  /** Runs one trial. */
  public interface TrialRunner {
    FinishedTrial run(TrialSet set, long seed);
  }

  public CertificationProgress progress() {
    return progress;
  }

  /** Whether the trial belongs to this shard, is still needed and has no result yet. */
  public boolean needs(TrialSet set, long seed) {
    return state.plan().shard().has(seed - state.plan().firstSeed())
        && !progress.hasRun(set.name(), seed)
        && !progress.hasEnded(set.name());
  }

  /**
   * Runs a trial, unless the evidence of an earlier call has its result already, and records it. A
   * trial that could not run is retried once, with the same seed.
   *
   * @return the trial; empty if it was abandoned, and then it does not count
   * @throws UnreadableEvidence when it ran with other versions than those before
   * @throws IllegalStateException when it could not run, twice in a row
   */
  public Optional<FinishedTrial> run(TrialSet set, long seed, TrialRunner runner) {
    Path folder = state.evidence().resolve(set.folder(seed));
    var run = new UnrecordedTrial(set, seed, folder);
    begin(run);
    Instant started = world.wallClock();
    Moment begin = world.monotonic();
    Optional<FinishedTrial> earlier = run.result();
    FinishedTrial finished = earlier.isPresent() ? earlier.get() : attempt(run, runner);
    if (finished.judgement().isEmpty() && !run.wasCutOff() && !isAbandoned()) {
      finished = retry(run, finished.failure(), runner);
    }
    return record(run, finished, started, world.monotonic().since(begin));
  }

  private static FinishedTrial attempt(UnrecordedTrial run, TrialRunner runner) {
    try {
      return runner.run(run.set(), run.seed());
    } catch (FullDisk full) {
      run.withdraw();
      throw full;
    }
  }

  private FinishedTrial retry(UnrecordedTrial run, String failure, TrialRunner runner) {
    Optional<FinishedTrial> seen = run.resultOfFailure();
    if (seen.isPresent()) {
      return seen.get();
    }
    if (state.trials().isEmpty()) {
      // No trial is recorded yet: the cause is probably the setup, such as a missing engine.
      Folders.remove(run.aside());
      throw new IllegalStateException("could not run the first trial: " + failure);
    }
    FinishedTrial again = attempt(run, runner);
    if (again.judgement().isEmpty() && !isAbandoned()) {
      // The next ones would probably fail too, and each would count as inconclusive.
      throw new IllegalStateException(
          "could not run %s with seed %s: %s; repeat the command to resume"
              .formatted(run.set().name(), run.seed(), again.failure()));
    }
    return again;
  }

  private synchronized void begin(UnrecordedTrial run) {
    current = Optional.of(run);
  }

  private synchronized boolean isAbandoned() {
    return isAbandoned;
  }

  /**
   * Abandons the current trial, before its environment is removed. What is recorded later shows the
   * removal, and must not count as a broken promise. May be called from any thread.
   */
  public synchronized void abandon() {
    isAbandoned = true;
    current.ifPresent(UnrecordedTrial::endEvidence);
  }

  private synchronized Optional<FinishedTrial> record(
      UnrecordedTrial run, FinishedTrial finished, Instant started, Duration took) {
    current = Optional.empty();
    if (isAbandoned) {
      return Optional.empty();
    }
    StoredTrial trial = recorder.record(finished, run, started, took, state.trials());
    requireSameVersions(trial, finished.folder());
    boolean isSameMachine = trial.machine().isEmpty() || trial.machine().equals(lastMachine);
    StoredTrial stored = isSameMachine ? trial.onSameMachine() : trial;
    state.add(stored);
    if (!isSameMachine) {
      lastMachine = trial.machine();
    }
    progress.add(stored);
    removeUnlessKept(stored, finished.folder());
    return Optional.of(finished);
  }

  private void requireSameVersions(StoredTrial trial, Path run) {
    if (trial.machine().isPresent() && lastMachine.isPresent()) {
      List<String> others = trial.machine().get().otherVersionsThan(lastMachine.get());
      if (!others.isEmpty()) {
        // The trial does not count; the certification can be resumed with the earlier versions.
        Folders.remove(run);
        throw new UnreadableEvidence(
            "%s:1:1: this trial ran with %s as in earlier trials; restore the earlier versions, or use another --folder"
                .formatted(run, String.join(", ", others)));
      }
    }
  }

  private static void removeUnlessKept(StoredTrial trial, Path run) {
    boolean isKept = trial.trial().kept().isPresent() || trial.trial().outcome() != Outcome.PASS;
    if (!isKept) {
      Folders.remove(run);
    }
  }
}
