package dev.ordeal.trials;

import dev.ordeal.checks.Outcome;
import dev.ordeal.containers.Environments;
import dev.ordeal.engine.ScenarioEngine;
import dev.ordeal.engine.StepsCompleted;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import dev.ordeal.safety.ObservedFact;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs trials one after the other, in containers or in simulation. It provides their environments,
 * passes an interruption on to the current trial, and cleans up after a failure. The caller decides
 * which trials to run, and what to do with their results.
 */
public final class TrialSeries implements AutoCloseable {
  private final Path runs;
  private final Reuse reuse;
  private final boolean writesPages;
  private final EnvironmentPool pool;
  private final Optional<Drill> confirmed;

  /** That of the latest trial. */
  private Optional<Drill> drill = Optional.empty();

  private @Nullable Trial current;
  private volatile boolean isInterrupted;
  private volatile boolean isEndRequested;

  /**
   * A series that refuses clusters which already run.
   *
   * @param runs the parent of the run folders
   */
  public TrialSeries(Path runs, long seed, Reuse reuse) {
    this(runs, seed, reuse, Optional.empty());
  }

  /** A series that may disturb the cluster of {@code drill}. */
  public TrialSeries(Path runs, long seed, Reuse reuse, Optional<Drill> drill) {
    this(runs, seed, reuse, drill, true);
  }

  private TrialSeries(
      Path runs, long seed, Reuse reuse, Optional<Drill> confirmed, boolean writesPages) {
    this.confirmed = confirmed;
    this.runs = runs;
    this.reuse = reuse;
    this.writesPages = writesPages;
    World world = JavaErrors.ofThisProcess().world(seed);
    this.pool =
        new EnvironmentPool(
            world,
            reuse,
            plan ->
                confirmed
                    .flatMap(each -> each.environment(plan, world))
                    .orElseGet(() -> Environments.of(plan, world)));
  }

  /** The same without the pages of the runs, for runs of which most are not kept. */
  public static TrialSeries withoutPages(Path runs, long seed, Reuse reuse, Optional<Drill> drill) {
    return new TrialSeries(runs, seed, reuse, drill, false);
  }

  /**
   * Calls {@code trial} with 0, 1 and so on, {@code count} times or until the series is ended,
   * interrupted or stopped.
   */
  public void repeat(int count, IntConsumer trial) {
    for (int i = 0; i < count && !isEndRequested && !isStopped(); i++) {
      trial.accept(i);
      if (reuse == Reuse.NOTHING) {
        pool.close();
      }
    }
  }

  /**
   * Runs the trial of {@code set} with {@code seed} in a new folder. If it cannot be run but the
   * next one might, the result says so.
   *
   * @throws EnvironmentFailed when no container can be reached from here, or a user's project
   *     cannot be judged
   * @throws FullDisk when the evidence could not be written for lack of space
   */
  public FinishedTrial attempt(TrialSet set, long seed, List<Consumer<Event>> listeners) {
    Path folder = FolderName.unused(runs.resolve(set.folder(seed)));
    if (set.delays().isEmpty() && !set.scenario().plan().offers(Capability.RUNNING_CLUSTER)) {
      Environments.requireReach();
    }
    try {
      Trial.Result result = run(set, seed, folder, listeners);
      return new FinishedTrial(
          set, seed, folder, Optional.of(result.judgement()), "", result.safety());
    } catch (UnsupportedProject | FullDisk lasting) {
      throw lasting;
    } catch (RuntimeException | VirtualMachineError failure) {
      return new FinishedTrial(set, seed, folder, Optional.empty(), FailureText.of(failure));
    }
  }

  /**
   * Runs and judges the trial of {@code set} with {@code seed}, and throws if that is impossible.
   *
   * @param folder must not hold a run yet
   * @throws FullDisk when the evidence could not be written for lack of space
   */
  public Trial.Result run(TrialSet set, long seed, Path folder, List<Consumer<Event>> listeners) {
    return run(set, seed, folder, listeners, UnaryOperator.identity());
  }

  /** The same, and {@code extension} adds to the preparation of a real environment. */
  public Trial.Result run(
      TrialSet set,
      long seed,
      Path folder,
      List<Consumer<Event>> listeners,
      UnaryOperator<ScenarioEngine.Preparation> extension) {
    drill = confirmed.filter(each -> each.permits(set.scenario().plan()));
    try {
      if (set.delays().isPresent()) {
        return judge(Simulation.record(set, seed, folder, listeners));
      }
      Scenario scenario = set.scenario();
      EnvironmentPool.Lease lease = pool.lease(scenario);
      World world = JavaErrors.ofThisProcess().world(seed);
      var trial =
          new Trial(scenario, set.file(), seed, world, lease.environment(), folder, listeners);
      setCurrent(trial);
      trial.record(extension.apply(lease.preparation()));
      pool.recorded(scenario);
      Trial.Result result = judge(trial);
      pool.judged(
          result.judgement().outcome(),
          reuse == Reuse.SETTLED_CLUSTER && hasSettled(result.evidence()));
      drill.ifPresent(each -> reasonToStop(result).ifPresent(each::stop));
      return result;
    } catch (RuntimeException | VirtualMachineError failure) {
      String reason = failure instanceof UnsupportedProject ? failure.getMessage() : "a run failed";
      drill.ifPresent(each -> each.stop(String.valueOf(reason)));
      Optional<FullDisk> full =
          failure instanceof UnsupportedProject ? Optional.empty() : FullDisk.in(failure, runs);
      // The state of a real environment is unknown after a failure.
      try (var _ = set.delays().isEmpty() ? pool : null) {
        if (full.isPresent()) {
          throw full.get();
        }
        throw failure;
      }
    } finally {
      setCurrent(null);
    }
  }

  private static boolean hasSettled(Evidence evidence) {
    return evidence
        .of(Event.StepStarted.class)
        .filter(step -> step.verb().equals(Optional.of(Event.StepStarted.SETTLE)))
        .anyMatch(step ->
            evidence
                .of(Event.StepEnded.class)
                .anyMatch(end -> end.index() == step.index() && end.done()));
  }

  private Trial.Result judge(Trial trial) {
    return writesPages ? trial.judge() : trial.judgeWithoutPage();
  }

  /** A loss is permitted only by a promise that it has kept. */
  private static Optional<String> reasonToStop(Trial.Result result) {
    Predicate<String> held =
        promise ->
            result.judgement().verdicts().stream()
                .anyMatch(each -> each.promise().equals(promise) && each.outcome() == Outcome.PASS);
    RunSafety safety = result.safety();
    if (!held.test(StepsCompleted.PROMISE)) {
      return Optional.of("a run did not complete its steps and recover");
    }
    if (safety.primaries().state() == ObservedFact.State.VIOLATED) {
      return Optional.of("two nodes accepted writes");
    }
    return Optional.of(
            safety.lostWrites().state() == ObservedFact.State.VIOLATED
                ? "more writes were lost than the scenario allows"
                : "lost writes could not be counted")
        .filter(_ ->
            safety.lostWrites().state() != ObservedFact.State.CLEAR
                && !held.test("acknowledged-writes-lost"));
  }

  /** The environment of the last trial, while it is up. */
  public Optional<Environment> environment() {
    return pool.kept();
  }

  private synchronized void setCurrent(@Nullable Trial trial) {
    current = trial;
    if (isInterrupted) {
      interrupt();
    }
  }

  /** Lets the current trial finish, and starts no other. May be called from any thread. */
  public void requestEnd() {
    isEndRequested = true;
  }

  /** Aborts the current trial, and starts no other. May be called from any thread. */
  public synchronized void interrupt() {
    requestEnd();
    isInterrupted = true;
    if (current != null) {
      current.interrupt("interrupted");
    }
  }

  /** Whether {@link #requestEnd} or {@link #interrupt} was called. */
  public boolean isEndRequested() {
    return isEndRequested;
  }

  public boolean isInterrupted() {
    return isInterrupted;
  }

  /** Whether a drill must not go on. */
  public boolean isStopped() {
    return drill.flatMap(Drill::stopReason).isPresent();
  }

  /** Removes the environment. */
  @Override
  public void close() {
    pool.close();
  }
}
