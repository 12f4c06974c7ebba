package dev.ordeal.containers.compose;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.compose.ComposeCommand;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.world.DurationText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.testcontainers.DockerClientFactory;
import tools.jackson.databind.JsonNode;

/**
 * Runs Compose on the project of a copy, which is passed through a pipe because it holds passwords.
 *
 * @param id the project's name
 * @param original the user's project, for its folder and its variables
 * @param model the project as JSON
 * @param check called repeatedly while Compose runs; an exception from it terminates Compose
 */
record ComposeUp(String id, ComposeProject original, String model, Runnable check) {
  private static final long CHECK_INTERVAL_MILLIS = 100;

  /** The time for Compose to cancel its calls to the engine before it is killed. */
  private static final long END_LIMIT_MILLIS = 2_000;

  /** Compose has ended with an error. Its methods fail otherwise when time runs out. */
  static final class Refused extends EnvironmentFailed {
    private static final long serialVersionUID = 1L;

    Refused(String reason) {
      super(reason);
    }
  }

  /** For {@code model}, the normalized form of the file. */
  static ComposeUp of(ComposePlan compose, String id, JsonNode model, Runnable check) {
    try {
      ComposeCommand.requireHooks(model);
    } catch (ComposeFailed e) {
      throw new UnsupportedProject(compose.project().file() + ": " + e.getMessage());
    }
    return new ComposeUp(id, compose.project(), model.toString(), check);
  }

  /** Pulls the image of a service. */
  void pull(Duration limit, String service) {
    run(limit, List.of(service), "pull", "--quiet");
  }

  /** Builds the images of {@code services}. */
  void build(Duration limit, List<String> services) {
    run(limit, services, "build");
  }

  /** Creates the containers of {@code services} and of those on which they depend. */
  void create(Duration limit, List<String> services) {
    run(limit, services, "create", "--no-recreate");
  }

  /** Creates and starts {@code services} with those on which they depend. */
  void start(Duration limit, List<String> services) {
    run(limit, services, "up", "--detach", "--no-recreate");
  }

  /** Starts a service whatever the state of those on which it depends. */
  void startAlone(Duration limit, String service) {
    run(limit, List.of(service), "up", "--detach", "--no-recreate", "--no-deps");
  }

  private void run(Duration limit, List<String> services, String... arguments) {
    List<String> call = new ArrayList<>(command());
    call.addAll(List.of("--progress", "quiet", "--project-name", id));
    call.addAll(List.of("--project-directory", original.folder().toString(), "--file", "-"));
    // Secrets and configs may take their content from variables.
    original.variables().forEach(file -> call.addAll(List.of("--env-file", file.toString())));
    call.addAll(List.of(arguments));
    call.add("--");
    call.addAll(services);
    ProcessBuilder builder = new ProcessBuilder(call);
    builder.environment().keySet().removeIf(name -> name.startsWith("COMPOSE_"));
    // By default, Compose 2.37 to 2.40 need a newer Buildx than Debian's.
    builder.environment().put("COMPOSE_BAKE", "false");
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
      throw new Refused(reason(output.join()));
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
