package dev.ordeal.containers.discovery;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.observed.ObservedProject;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.world.World;
import java.util.Optional;

/**
 * Starts an isolated copy of a Compose project, waits until its cluster is healthy, and observes
 * it. Closing removes the copy; a signal handler may do that while {@link #observe} runs.
 */
public final class Survey implements AutoCloseable {
  /**
   * @param logins those that the user has given; they are tried before any that are found
   * @param diskMegabytes the size of each volume of the copy
   */
  public record Request(
      ComposeProject project, Optional<ComposePlan.Logins> logins, int diskMegabytes) {}

  public Survey(Request request, World world) {}

  /**
   * @throws dev.ordeal.environment.UnsupportedProject when the project cannot be judged
   * @throws EnvironmentFailed when Ordeal itself could not run
   */
  public ObservedProject observe() {
    throw new EnvironmentFailed("the survey is not available yet");
  }

  @Override
  public void close() {}
}
