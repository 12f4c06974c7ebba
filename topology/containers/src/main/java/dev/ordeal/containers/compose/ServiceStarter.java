package dev.ordeal.containers.compose;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotModifiedException;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Waiting;
import dev.ordeal.live.machine.Parallel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Starts the created containers of a Compose copy's services.
 *
 * @param up for services whose start needs Compose
 */
record ServiceStarter(ContainerEngine engine, CopiedProject project, ComposeUp up) {
  private static final Duration INTERVAL = Duration.ofMillis(100);

  /**
   * Returns when each service was started or given up.
   *
   * @throws EnvironmentFailed when a needed service cannot start, or after {@code limit}
   */
  void start(StartOrder order, Duration limit) {
    Duration deadline = now().plus(limit);
    try (var waiting = Waiting.begin("the services of the copy to start")) {
      while (!order.isDone()) {
        up.check().run();
        List<String> ready = order.next(this::state, now());
        String awaited = String.join(", ", order.awaited());
        waiting.detail(awaited.isEmpty() ? "" : "`depends_on` requires " + awaited);
        Map<String, String> refusals = new ConcurrentHashMap<>();
        Parallel.forEach(
            ready, service -> start(service, limit).ifPresent(why -> refusals.put(service, why)));
        ready.forEach(
            service -> order.attempted(service, Optional.ofNullable(refusals.get(service)), now()));
        if (ready.isEmpty() && !order.isDone()) {
          if (now().compareTo(deadline) > 0) {
            throw new EnvironmentFailed(
                "timed out waiting for %s; check that `docker compose up` works for the project"
                    .formatted(awaited));
          }
          pause();
        }
      }
    }
  }

  /** Why the container did not start; empty if it did. */
  private Optional<String> start(String service, Duration limit) {
    try {
      if (project.needsComposeToStart(service)) {
        up.startAlone(limit, service);
      } else {
        engine.client().startContainerCmd(project.names().containerOf(service)).exec();
      }
      return Optional.empty();
    } catch (NotModifiedException running) {
      return Optional.empty();
    } catch (DockerException | ComposeUp.Refused e) {
      return Optional.of(
          String.valueOf(e.getMessage())
              .strip()
              .replaceFirst("^Status \\d+: \\{\"message\":\"(.*)\"}$", "$1")
              .replace("\\\"", "\""));
    }
  }

  private StartOrder.State state(String service) {
    var state =
        engine.client().inspectContainerCmd(project.names().containerOf(service)).exec().getState();
    Long code = state.getExitCodeLong();
    var health = state.getHealth();
    return new StartOrder.State(
        String.valueOf(state.getStatus()),
        code == null ? -1 : code,
        health == null ? "" : health.getStatus());
  }

  private static Duration now() {
    return Duration.ofNanos(System.nanoTime());
  }

  private static void pause() {
    try {
      Thread.sleep(INTERVAL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentFailed("interrupted while starting the services of the copy", e);
    }
  }
}
