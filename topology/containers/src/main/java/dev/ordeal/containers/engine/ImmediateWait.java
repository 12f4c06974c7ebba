package dev.ordeal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import java.time.Duration;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.StartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.WaitStrategy;
import org.testcontainers.containers.wait.strategy.WaitStrategyTarget;

/**
 * A startup check and wait strategy that returns at once, because an environment is awaited as a
 * whole afterwards. Testcontainers' default check makes at most one call a second for all
 * containers of the process.
 */
final class ImmediateWait extends StartupCheckStrategy implements WaitStrategy {
  @Override
  public boolean waitUntilStartupSuccessful(GenericContainer<?> container) {
    return true;
  }

  @Override
  public StartupStatus checkStartupState(DockerClient client, String containerId) {
    return StartupStatus.SUCCESSFUL;
  }

  @Override
  public void waitUntilReady(WaitStrategyTarget target) {}

  @Override
  public WaitStrategy withStartupTimeout(Duration limit) {
    return this;
  }
}
