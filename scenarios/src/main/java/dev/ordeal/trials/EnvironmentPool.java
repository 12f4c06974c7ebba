package dev.ordeal.trials;

import dev.ordeal.containers.Environments;
import dev.ordeal.engine.ScenarioEngine;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.world.World;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last environment for reuse: a trial with the same plan recycles it, one with another
 * plan closes it and starts a new one. For one trial at a time.
 */
public final class EnvironmentPool implements AutoCloseable {
  private final World world;
  private @Nullable Environment kept;

  /** The preparation of the kept environment for a trial on the same cluster, if started. */
  private @Nullable EarlyPreparation early;

  public EnvironmentPool(World world) {
    this.world = world;
  }

  /** An environment for {@code plan} and its preparation for a trial. */
  public synchronized Lease lease(EnvironmentPlan plan) {
    abandonPreparation();
    Environment last = kept;
    if (last != null && last.plan().equals(plan) && last.isReusable()) {
      return new Lease(last, Environment::recycle);
    }
    close();
    Environment environment = Environments.of(plan, world);
    kept = environment;
    return new Lease(environment, Environment::start);
  }

  /** The same, but a kept environment keeps the cluster of the last trial. */
  synchronized Lease leaseSameCluster(EnvironmentPlan plan) {
    Environment last = kept;
    if (last == null || !last.plan().equals(plan)) {
      return lease(plan);
    }
    EarlyPreparation begun =
        early == null ? new EarlyPreparation(world, () -> prepareNextTrial(last)) : early;
    early = null;
    return new Lease(last, new SameCluster(begun));
  }

  /** Begins to prepare the kept environment for a further trial on the same cluster. */
  synchronized void prepareSameCluster() {
    Environment last = kept;
    if (last != null) {
      early = new EarlyPreparation(world, () -> prepareNextTrial(last));
    }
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
  public record Lease(Environment environment, ScenarioEngine.Preparation preparation) {}
}
