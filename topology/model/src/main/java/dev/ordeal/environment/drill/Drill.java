package dev.ordeal.environment.drill;

import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.RunningCluster;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The permission to disturb one cluster, for the duration of one command. Without it, no
 * environment of that cluster starts. It serves only for undoing, until {@link #confirm}.
 */
public abstract class Drill implements AutoCloseable {

  private final RunningCluster cluster;
  private volatile boolean isConfirmed;
  private volatile boolean hasActed;
  private volatile Optional<String> stopReason = Optional.empty();

  protected Drill(RunningCluster cluster) {
    this.cluster = cluster;
  }

  /** To be called once the user has named the cluster. */
  public final void confirm() {
    isConfirmed = true;
  }

  /** Whether it is confirmed, not closed, and for the cluster of {@code plan}. */
  public final boolean permits(EnvironmentPlan plan) {
    return isConfirmed && cluster.equals(plan.kind());
  }

  /** An environment that can cause faults; empty unless the drill {@link #permits} the plan. */
  public final Optional<Environment> environment(EnvironmentPlan plan, World world) {
    return permits(plan) ? Optional.of(newEnvironment(plan, world)) : Optional.empty();
  }

  /** No fault begins after this. The first reason is kept. */
  public final synchronized void stop(String reason) {
    stopReason = stopReason.or(() -> Optional.of(reason));
  }

  public final Optional<String> stopReason() {
    return stopReason;
  }

  /** Whether any fault was requested. */
  public final boolean hasActed() {
    return hasActed;
  }

  public final void faultRequested() {
    hasActed = true;
  }

  /** What has not been undone, also by earlier drills. */
  public abstract List<String> left() throws IOException;

  /** Tries to undo all that is {@link #left}, and reports each result in a line. */
  public abstract void undoAll(Consumer<String> report) throws IOException;

  /** The last lines of failed commands, only for the terminal: they may have unknown secrets. */
  public abstract List<String> outputOfFailures();

  protected abstract Environment newEnvironment(EnvironmentPlan plan, World world);

  protected abstract void unlock() throws IOException;

  @Override
  public final void close() throws IOException {
    isConfirmed = false;
    unlock();
  }
}
