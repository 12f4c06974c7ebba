package dev.ordeal.containers;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.world.World;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A second environment of the same plan, started and frozen: until it is taken it costs memory, but
 * no CPU time.
 */
public final class SpareEnvironment implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final EnvironmentPlan plan;
  private final World world;
  private @Nullable ContainerEnvironment ready;

  public SpareEnvironment(EnvironmentPlan plan, World world) {
    this.plan = plan;
    this.world = world;
  }

  /**
   * Starts the spare and freezes it; does nothing when there is one.
   *
   * @throws EnvironmentFailed when that fails; its containers are removed then
   */
  public synchronized void prepare() {
    if (ready == null) {
      ContainerEnvironment environment = new ContainerEnvironment(plan, world);
      try {
        environment.start();
        freezing(environment).freeze();
      } catch (RuntimeException | Error e) {
        environment.close();
        throw e;
      }
      ready = environment;
    }
  }

  /**
   * Thaws the spare and returns it once it is steady; the caller has to close it.
   *
   * @throws EnvironmentFailed when there is none, or when it does not become steady
   */
  public synchronized Environment take() {
    ContainerEnvironment environment = ready;
    if (environment == null) {
      throw new EnvironmentFailed("the spare environment is not ready yet; try again later");
    }
    ready = null;
    try {
      freezing(environment).thaw();
      environment.awaitSteady(LIMIT);
      return environment;
    } catch (RuntimeException e) {
      environment.close();
      throw e;
    }
  }

  private EnvironmentFreezer freezing(ContainerEnvironment environment) {
    return new EnvironmentFreezer(environment, new Wait(world, world.monotonic().plus(LIMIT)));
  }

  @Override
  public synchronized void close() {
    if (ready != null) {
      ready.close();
      ready = null;
    }
  }
}
