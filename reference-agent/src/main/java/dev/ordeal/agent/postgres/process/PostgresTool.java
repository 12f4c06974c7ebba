package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.configuration.ConfigurationReader;
import dev.ordeal.agent.cycle.PortFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs PostgreSQL's tools and user commands without the agent's environment variables. */
public final class PostgresTool {
  private PostgresTool() {}

  /** Exit code and output of a command. */
  public record Result(int code, String output) {
    public boolean ok() {
      return code == 0;
    }
  }

  /** Builds a process without the agent's variables. */
  static ProcessBuilder builder(List<String> command) {
    var builder = new ProcessBuilder(command);
    Map<String, String> environment = builder.environment();
    environment.keySet().removeIf(ConfigurationReader::isAgentVariable);
    environment.put("LC_ALL", "C.UTF-8");
    environment.put("PGAPPNAME", "Patroni");
    return builder;
  }

  /**
   * Runs a command and returns its combined output and errors. Throws {@link
   * PortFailure.Unavailable} when it exceeds the limit.
   */
  public static Result run(List<String> command, Map<String, String> variables, Duration limit) {
    return run(command, variables, limit, "");
  }

  /**
   * As {@link #run(List, Map, Duration)}.
   *
   * @param input a few lines, on standard input
   */
  public static Result run(
      List<String> command, Map<String, String> variables, Duration limit, String input) {
    return run(command, variables, limit, input, _ -> {});
  }

  /**
   * As {@link #run(List, Map, Duration, String)}.
   *
   * @param onStart receives the process, so that another task can {@link #kill} it
   */
  static Result run(
      List<String> command,
      Map<String, String> variables,
      Duration limit,
      String input,
      Consumer<Process> onStart) {
    ProcessBuilder builder = builder(command).redirectErrorStream(true);
    builder.environment().putAll(variables);
    Path output = null;
    try {
      // A file instead of a pipe: a surviving grandchild would keep the pipe open.
      output = Files.createTempFile("ordeal-agent", ".out");
      builder.redirectOutput(output.toFile());
      Process process = builder.start();
      onStart.accept(process);
      try (OutputStream standardInput = process.getOutputStream()) {
        standardInput.write(input.getBytes(StandardCharsets.UTF_8));
      } catch (IOException e) {
        // The process ended without reading its input; its exit code says why.
      }
      if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        kill(process);
        throw new PortFailure.Unavailable(
            command.getFirst()
                + " timed out after "
                + limit.toSeconds()
                + " s; check the load of the disk and the network");
      }
      return new Result(
          process.exitValue(), Files.readString(output, StandardCharsets.UTF_8).strip());
    } catch (IOException e) {
      throw new PortFailure.Refused(
          "could not run " + command.getFirst() + ": " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PortFailure.Unavailable(command.getFirst() + " was interrupted", e);
    } finally {
      delete(output);
    }
  }

  /** Kills a command with its descendants. */
  static void kill(Process process) {
    // Collect the descendants first: a shell that outlives its current command would run the next
    // one.
    List<ProcessHandle> descendants = process.descendants().toList();
    process.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  /** As {@link #run}, but throws {@link PortFailure.Refused} when the command fails. */
  public static String runOrFail(
      List<String> command, Map<String, String> variables, Duration limit) {
    return requireSuccess(command, run(command, variables, limit));
  }

  /** Returns the output; throws {@link PortFailure.Refused} when the command failed. */
  public static String requireSuccess(List<String> command, Result result) {
    if (!result.ok()) {
      throw new PortFailure.Refused(
          Path.of(command.getFirst()).getFileName() + " failed: " + reason(result.output()));
    }
    return result.output();
  }

  /** The last line that reports an error, else the last line. */
  private static String reason(String output) {
    return output
        .lines()
        .filter(line -> line.contains("FATAL") || line.contains("error:"))
        .reduce((first, second) -> second)
        .orElse(output.substring(output.lastIndexOf('\n') + 1));
  }

  private static void delete(@org.jspecify.annotations.Nullable Path file) {
    if (file != null) {
      try {
        Files.deleteIfExists(file);
      } catch (IOException e) {
        // A remaining temporary file has no effect.
      }
    }
  }
}
