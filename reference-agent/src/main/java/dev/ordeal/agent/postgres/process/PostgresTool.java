package dev.ordeal.agent.postgres.process;

import dev.ordeal.agent.cycle.Cancellation;
import dev.ordeal.agent.cycle.PortFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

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
    ChildEnvironment.ofUser(builder.environment());
    return builder;
  }

  /**
   * Prepares a program that may take long, such as a copy or a user's script. It runs in the user's
   * locale, its output is logged as it arrives, and it ends when its job is canceled.
   */
  public static ChildProgram work(List<String> command, Map<String, String> variables) {
    return new ChildProgram(command, variables);
  }

  /** Throws {@link PortFailure.Unavailable} if the calling job has been canceled. */
  public static void requireNotCanceled() {
    Cancellation.current().check();
  }

  /**
   * Runs a short command and returns its untranslated output and errors, which are not logged.
   * Throws {@link PortFailure.Unavailable} after {@code limit} without progress.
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
    return new ChildProgram(command, variables).idleLimit(limit).input(input).query();
  }

  /**
   * As {@link #runOrFail}, for input that may have to be waited for; {@code limit} is the total
   * time after it.
   */
  public static String runOnInput(
      List<String> command, Map<String, String> variables, Supplier<String> input, Duration limit) {
    return requireSuccess(
        command, new ChildProgram(command, variables).totalLimit(limit).input(input).query());
  }

  /** Kills a command with its descendants. */
  static void kill(Process process) {
    withDescendants(process.toHandle()).forEach(ProcessHandle::destroyForcibly);
  }

  /** Parents first: a shell that outlives its current command would run the next one. */
  static List<ProcessHandle> withDescendants(ProcessHandle process) {
    return Stream.concat(Stream.of(process), process.descendants()).toList();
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
          Path.of(command.getFirst()).getFileName()
              + " failed: "
              + (result.output().isEmpty()
                  ? "exit code " + result.code()
                  : reason(result.output())));
    }
    return result.output();
  }

  /** The last line that reports an error, else the last line. */
  private static String reason(String output) {
    return output
        .lines()
        .filter(
            line -> line.contains("FATAL") || line.contains("error:") || line.contains("ERROR:"))
        .reduce((first, second) -> second)
        .orElse(output.substring(output.lastIndexOf('\n') + 1));
  }
}
