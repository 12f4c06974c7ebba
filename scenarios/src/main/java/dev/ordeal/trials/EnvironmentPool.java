package dev.ordeal.trials;

import dev.ordeal.checks.Outcome;
import dev.ordeal.engine.ScenarioEngine;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.World;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Provides the environment of each trial in a series: a new one, or as much of the last one as the
 * {@link Reuse} allows. For one trial at a time.
 */
final class EnvironmentPool implements AutoCloseable {
  private final World world;
  private final Reuse reuse;
  private final Function<EnvironmentPlan, Environment> create;
  private @Nullable Environment kept;

  /** The trials on the cluster of the kept environment. */
  private int trialsOnCluster;

  /** The preparation for a further trial on that cluster; null if it is not to be used again. */
  private @Nullable EarlyPreparation early;

  private boolean isClusterSound;

  EnvironmentPool(World world, Reuse reuse, Function<EnvironmentPlan, Environment> create) {
    this.create = create;
    this.world = world;
    this.reuse = reuse;
  }

  /** An environment for {@code scenario} and its preparation for a trial. */
  synchronized Lease lease(Scenario scenario) {
    Environment last = kept;
    if (last != null && reuse == Reuse.EVERYTHING) {
      return new Lease(last, Environment::prepareNextTrial);
    }
    EnvironmentPlan plan = scenario.plan();
    EarlyPreparation begun = early;
    if (last != null && last.plan().equals(plan) && begun != null && isClusterSound) {
      early = null;
      trialsOnCluster++;
      return new Lease(last, new SameCluster(begun));
    }
    abandonPreparation();
    trialsOnCluster = 1;
    if (last != null && reuse != Reuse.NOTHING && last.plan().equals(plan) && last.isReusable()) {
      return new Lease(last, Environment::recycle);
    }
    close();
    // A later scenario may skew a clock, which must be prepared at the start. Those with background
    // work have no such fault, and it would slow their servers down.
    boolean maySkew = reuse == Reuse.EVERYTHING && scenario.workload().background().isEmpty();
    Environment environment = create.apply(maySkew ? plan.withSkewableClocks() : plan);
    kept = environment;
    return new Lease(environment, Environment::start);
  }

  /** Prepares the cluster for a further trial while this one is judged, if it may be used again. */
  synchronized void recorded(Scenario scenario) {
    Environment last = kept;
    if (last != null
        && (reuse == Reuse.CLUSTER || reuse == Reuse.SETTLED_CLUSTER)
        && trialsOnCluster < Reuse.TRIALS_ON_ONE_CLUSTER
        && !scenario.changesSettings()
        && !scenario.plan().offers(Capability.RUNNING_CLUSTER)) {
      early = new EarlyPreparation(world, () -> prepareNextTrial(last));
    }
  }

  synchronized void judged(Outcome outcome, boolean hasSettled) {
    isClusterSound = reuse == Reuse.SETTLED_CLUSTER ? hasSettled : outcome == Outcome.PASS;
  }

  synchronized Optional<Environment> kept() {
    return Optional.ofNullable(kept);
  }

  /**
   * Trials are independent, unlike the rounds of a soak test, which looks for cumulative effects.
   */
  private static void prepareNextTrial(Environment last) {
    last.endSessions();
    last.prepareNextTrial();
  }

  private void abandonPreparation() {
    EarlyPreparation begun = early;
    early = null;
    if (begun != null) {
      begun.abandon();
    }
  }

  /**
   * Closes the kept environment. Must be called after a failed trial, since the state of its
   * environment is unknown.
   */
  @Override
  public synchronized void close() {
    abandonPreparation();
    Environment last = kept;
    kept = null;
    if (last != null) {
      last.close();
    }
  }

  private record SameCluster(EarlyPreparation begun) implements ScenarioEngine.Preparation {
    @Override
    public void prepare(Environment environment) {
      begun.await();
    }

    @Override
    public boolean isClusterWarm() {
      return true;
    }
  }

  /** An environment and its preparation. */
  record Lease(Environment environment, ScenarioEngine.Preparation preparation) {}
}
