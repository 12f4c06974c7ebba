package dev.ordeal.containers.compose;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.compose.ComposeCommand;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.world.DurationText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.testcontainers.DockerClientFactory;
import tools.jackson.databind.JsonNode;

/**
 * Starts services by {@code docker compose up}, which honors their dependencies, health checks,
 * builds and secrets. The project is passed through a pipe: it holds passwords.
 *
 * @param id the project's name
 * @param folder the folder of the user's compose file
 * @param model the project as JSON
 * @param check called repeatedly while Compose runs; an exception from it terminates Compose
 */
record ComposeUp(String id, Path folder, String model, Runnable check) {
  private static final long CHECK_INTERVAL_MILLIS = 100;

  /** The time for Compose to cancel its calls to the engine before it is killed. */
  private static final long END_LIMIT_MILLIS = 2_000;

  /** For {@code model}, the normalized form of the file. */
  static ComposeUp of(ComposePlan compose, String id, JsonNode model, Runnable check) {
    Path folder = compose.file().toAbsolutePath().resolveSibling("");
    return new ComposeUp(id, folder, model.toString(), check);
  }

  /**
   * Pulls the image of a service.
   *
   * @throws EnvironmentFailed with the engine's reason when it cannot be pulled
   */
  void pull(Duration limit, String service) {
    run(limit, List.of("pull", "--quiet", service));
  }

  /**
   * Creates all containers; builds or pulls what images are missing.
   *
   * @throws EnvironmentFailed when Compose refuses, or does not end within {@code limit}
   */
  void create(Duration limit) {
    run(limit, List.of("create", "--no-recreate"));
  }

  /**
   * Creates and starts {@code services} with those on which they depend; all without any. Builds
   * nothing, so that every trial runs the images that {@link #create} made.
   *
   * @throws EnvironmentFailed when Compose refuses, or does not end within {@code limit}
   */
  void start(Duration limit, List<String> services) {
    List<String> arguments =
        new ArrayList<>(List.of("up", "--detach", "--no-recreate", "--no-build"));
    arguments.addAll(services);
    run(limit, arguments);
  }

  private void run(Duration limit, List<String> arguments) {
    List<String> call = new ArrayList<>(command());
    call.addAll(List.of("--progress", "quiet", "--project-name", id));
    call.addAll(List.of("--project-directory", folder.toString(), "--file", "-"));
    call.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(call);
    builder.environment().keySet().removeIf(name -> name.startsWith("COMPOSE_"));
    // The same engine as everything else here.
    builder
        .environment()
        .put(
            "DOCKER_HOST",
            DockerClientFactory.instance().getTransportConfig().getDockerHost().toString());
    builder.redirectErrorStream(true);
    try {
      await(builder.start(), limit);
    } catch (IOException e) {
      throw new EnvironmentFailed("could not run Docker Compose: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentFailed("interrupted while waiting for Docker Compose", e);
    }
  }

  private static List<String> command() {
    try {
      return ComposeCommand.find();
    } catch (ComposeFailed e) {
      throw new EnvironmentFailed(String.valueOf(e.getMessage()), e);
    }
  }

  private void await(Process process, Duration limit) throws IOException, InterruptedException {
    CompletableFuture<String> output = new CompletableFuture<>();
    Thread.ofVirtual().name("output of compose").start(() -> output.complete(readAll(process)));
    try (OutputStream input = process.getOutputStream()) {
      input.write(model.getBytes(StandardCharsets.UTF_8));
    }
    long start = System.nanoTime();
    try {
      while (!process.waitFor(CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
        check.run();
        if (System.nanoTime() - start > limit.toNanos()) {
          throw new EnvironmentFailed(
              "Docker Compose did not finish within "
                  + DurationText.of(limit)
                  + "; check that `docker compose up` works for the project");
        }
      }
    } finally {
      end(process);
    }
    if (process.exitValue() != 0) {
      throw new EnvironmentFailed(reason(output.join()));
    }
  }

  private static void end(Process process) throws InterruptedException {
    process.destroy();
    if (!process.waitFor(END_LIMIT_MILLIS, TimeUnit.MILLISECONDS)) {
      process.destroyForcibly().waitFor();
    }
  }

  private static String readAll(Process process) {
    try {
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  /** The last line that is no warning. */
  static String reason(String output) {
    return output
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.contains("level=warning"))
        .reduce((_, last) -> last)
        .orElse("Docker Compose failed without an error message");
  }
}
