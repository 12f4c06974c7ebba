package dev.ordeal.trials;

import dev.ordeal.checks.Outcome;
import dev.ordeal.containers.Environments;
import dev.ordeal.engine.StepsCompleted;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Event;
import dev.ordeal.live.existing.Drill;
import dev.ordeal.promises.Capability;
import dev.ordeal.safety.ObservedFact;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.world.World;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs trials one after the other. Consecutive trials with the same plan share an environment,
 * whose cluster is recreated or reused. Failed trials are not repeated.
 */
public final class TrialSeries implements AutoCloseable {
  /** Limits how many trials an unnoticed side effect of an earlier one can affect. */
  public static final int TRIALS_ON_ONE_CLUSTER = 20;

  private final Path runs;
  private final boolean writesPages;
  private final EnvironmentPool pool;
  private final CurrentTrial currentTrial = new CurrentTrial();
  private final boolean isSameCluster;

  /** The trials on the current cluster; 0 if the next one needs a new cluster. */
  private int trialsOnCluster;

  private Optional<Drill> drill = Optional.empty();

  /**
   * @param runs the parent of the run folders
   * @param isSameCluster whether up to twenty trials share one cluster, unless one of them breaks a
   *     promise, is inconclusive or changes settings; otherwise each gets a new one
   */
  public TrialSeries(Path runs, long seed, boolean isSameCluster) {
    this(runs, seed, isSameCluster, true);
  }

  private TrialSeries(Path runs, long seed, boolean isSameCluster, boolean writesPages) {
    this.runs = runs;
    this.isSameCluster = isSameCluster;
    this.writesPages = writesPages;
    this.pool = new EnvironmentPool(JavaErrors.ofThisProcess().world(seed));
  }

  /** The same without the pages of the runs, for runs of which most are not kept. */
  public static TrialSeries withoutPages(Path runs, long seed, boolean isSameCluster) {
    return new TrialSeries(runs, seed, isSameCluster, false);
  }

  private Trial.Result judge(Trial trial) {
    return writesPages ? trial.judge() : trial.judgeWithoutPage();
  }

  /**
   * Runs the trial of {@code set} with {@code seed}.
   *
   * @throws EnvironmentFailed when no container can be reached from here, or a user's project
   *     cannot be judged
   * @throws FullDisk when the evidence could not be written for lack of space
   */
  public FinishedTrial run(TrialSet set, long seed, List<Consumer<Event>> listeners) {
    Path folder = FolderName.unused(runs.resolve(set.folder(seed)));
    drill = Drill.of(set.scenario().plan());
    if (set.delays().isEmpty() && !set.scenario().plan().offers(Capability.RUNNING_CLUSTER)) {
      // Not counted as a failed trial: the next ones could not run either.
      Environments.requireReach();
    }
    try {
      Trial.Result result =
          set.delays().isPresent()
              ? judge(
                  Simulation.record(
                      set.scenario(),
                      set.file(),
                      seed,
                      folder,
                      listeners,
                      set.delays().get().delays()))
              : runInContainers(set, seed, folder, listeners);
      return new FinishedTrial(
          set, seed, folder, Optional.of(result.judgement()), "", result.safety());
    } catch (UnsupportedProject refusal) {
      // No other trial of the project could run either.
      drill.ifPresent(each -> each.stop(String.valueOf(refusal.getMessage())));
      throw refusal;
    } catch (RuntimeException | VirtualMachineError failure) {
      // The state of the environment is unknown after a failure.
      drill.ifPresent(each -> each.stop("a run failed"));
      Optional<FullDisk> full = FullDisk.in(failure, runs);
      pool.close();
      if (full.isPresent()) {
        throw full.get();
      }
      return new FinishedTrial(set, seed, folder, Optional.empty(), FailureText.of(failure));
    } finally {
      currentTrial.ended();
    }
  }

  private Trial.Result runInContainers(
      TrialSet set, long seed, Path folder, List<Consumer<Event>> listeners) {
    EnvironmentPlan plan = set.scenario().plan();
    EnvironmentPool.Lease lease =
        trialsOnCluster > 0 ? pool.leaseSameCluster(plan) : pool.lease(plan);
    int count = 1 + (lease.preparation().isClusterWarm() ? trialsOnCluster : 0);
    trialsOnCluster = 0;
    World world = JavaErrors.ofThisProcess().world(seed);
    var trial =
        new Trial(set.scenario(), set.file(), seed, world, lease.environment(), folder, listeners);
    currentTrial.started(trial);
    trial.record(lease.preparation());
    boolean keepsCluster =
        isSameCluster
            && drill.isEmpty()
            && count < TRIALS_ON_ONE_CLUSTER
            && !set.scenario().changesSettings();
    if (keepsCluster) {
      pool.prepareSameCluster();
    }
    Trial.Result result = judge(trial);
    drill.ifPresent(each -> reasonToStop(result).ifPresent(each::stop));
    if (keepsCluster && result.judgement().outcome() == Outcome.PASS) {
      trialsOnCluster = count;
    }
    return result;
  }

  /**
   * Interrupts the current trial; the caller must not start another one. May be called from any
   * thread.
   */
  public void interrupt() {
    currentTrial.interrupt();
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

  /** Whether a drill must not go on. */
  public boolean isStopped() {
    return drill.flatMap(Drill::stopReason).isPresent();
  }

  public boolean isInterrupted() {
    return currentTrial.isInterrupted();
  }

  @Override
  public void close() {
    pool.close();
  }
}
