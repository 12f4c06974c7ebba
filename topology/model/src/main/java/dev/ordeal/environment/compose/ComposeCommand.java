package dev.ordeal.environment.compose;

import dev.ordeal.environment.EnvironmentFailed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The command that runs Compose, version 2: the plugin of the docker command line, {@code
 * docker-compose}, or the one that {@code docker/compose} fetches where neither is installed.
 */
public final class ComposeCommand {
  private static final int LONGEST_CALL_SECONDS = 60;

  private static @Nullable List<String> found;

  /** The launcher sets this property. */
  private static boolean mayDownload = Boolean.getBoolean("ordeal.download-compose");

  private ComposeCommand() {}

  /**
   * The command without its arguments, such as {@code docker compose}.
   *
   * @throws ComposeFailed if no such command answers
   */
  public static synchronized List<String> find() throws ComposeFailed {
    List<String> known = found;
    if (known != null) {
      return known;
    }
    do {
      for (List<String> command : candidates()) {
        if (answers(command)) {
          found = command;
          return command;
        }
      }
    } while (download());
    throw new ComposeFailed(
        "could not find Docker Compose v2; install it, or run docker/compose to download it");
  }

  /** Whether Compose was downloaded now. This is tried once, and never sets up an engine. */
  private static boolean download() {
    if (!mayDownload) {
      return false;
    }
    mayDownload = false;
    String script = System.getProperty("ordeal.home") + "/docker/compose";
    try {
      return new ProcessBuilder(script, "--no-setup").inheritIO().start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Fails if the project has hooks that the installed Compose would silently ignore. */
  public static void requireHooks(JsonNode project) throws ComposeFailed {
    if (project
        .path("services")
        .valueStream()
        .anyMatch(service -> service.has("post_start") || service.has("pre_stop"))) {
      Answer answer = call(List.of("version", "--short"), "");
      String version = answer.out().strip();
      if (answer.code() != 0 || version.isEmpty()) {
        throw new EnvironmentFailed(
            "could not read the version of Docker Compose; hooks need 2.30");
      }
      if (ignoresHooks(version)) {
        throw new ComposeFailed(
            "Docker Compose "
                + version
                + " ignores `post_start` and `pre_stop`; install version 2.30 or later");
      }
    }
  }

  static boolean ignoresHooks(String version) {
    return version.matches("v?2\\.[12]?[0-9]\\..*");
  }

  private static List<List<String>> candidates() {
    List<List<String>> candidates =
        new ArrayList<>(List.of(List.of("docker", "compose"), List.of("docker-compose")));
    String home = System.getProperty("ordeal.home");
    if (home != null) {
      candidates.add(List.of(Path.of(home, "docker/.cache/bin/docker-compose").toString()));
    }
    return candidates;
  }

  /** The first version, written in Python, answers too, but has no {@code --format}. */
  private static boolean answers(List<String> command) throws ComposeFailed {
    List<String> call = new ArrayList<>(command);
    call.addAll(List.of("version", "--short"));
    try {
      Answer answer = run(call, "");
      return answer.code() == 0 && !answer.out().strip().matches("v?1\\..*");
    } catch (IOException missing) {
      return false;
    }
  }

  /**
   * Runs Compose to its end.
   *
   * @param input its standard input; so short that writing it does not block
   * @throws ComposeFailed if there is none, it fails, or it takes longer than a minute
   */
  static Answer call(List<String> arguments, String input) throws ComposeFailed {
    List<String> call = new ArrayList<>(find());
    call.addAll(arguments);
    try {
      return run(call, input);
    } catch (IOException e) {
      throw new ComposeFailed("could not run " + call.getFirst() + ": " + e.getMessage());
    }
  }

  private static Answer run(List<String> call, String input) throws IOException, ComposeFailed {
    Path out = Files.createTempFile("ordeal-compose-", ".out");
    Path err = Files.createTempFile("ordeal-compose-", ".err");
    // Ctrl-C may end this process meanwhile.
    out.toFile().deleteOnExit();
    err.toFile().deleteOnExit();
    try {
      Process process =
          new ProcessBuilder(call).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
      try (OutputStream in = process.getOutputStream()) {
        in.write(input.getBytes(StandardCharsets.UTF_8));
      }
      if (!process.waitFor(LONGEST_CALL_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new ComposeFailed(
            "Compose did not finish within %d s: %s"
                .formatted(LONGEST_CALL_SECONDS, String.join(" ", call)));
      }
      return new Answer(process.exitValue(), text(out), text(err));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ComposeFailed(
          "interrupted while waiting for Docker Compose; run the command again");
    } finally {
      Files.delete(out);
      Files.delete(err);
    }
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  /** What a call printed, and its exit code. */
  record Answer(int code, String out, String err) {}
}
