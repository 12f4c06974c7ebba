package dev.ordeal.environment;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The SQL or shell script of a step {@code sql} or {@code exec}, to be run on one member.
 *
 * @param parts SQL statements, each in a transaction of its own; or the lines of a shell script
 * @param database for SQL; empty for that of the workload
 * @param user for a script; empty for the user of the member's container
 */
public record Command(
    Language language, List<String> parts, Optional<String> database, Optional<String> user) {
  /** The most characters of output that are kept. */
  public static final int MOST_OUTPUT = 16_384;

  public Command {
    parts = List.copyOf(parts);
  }

  public enum Language {
    SQL,
    SHELL
  }

  /**
   * How it ended.
   *
   * @param status 1 for an SQL error; empty if it was stopped, or could not be run
   * @param output for SQL the rows of the last statement, with {@code |} between the columns
   */
  public record Result(Optional<Integer> status, String output) {
    /** A command that did not finish. */
    public static Result none(String reason) {
      return new Result(Optional.empty(), reason);
    }
  }

  /** A command that has been started. */
  public interface Running {
    /** Waits for its end; empty if it still runs after {@code limit}. */
    Optional<Result> await(Duration limit);

    /**
     * Ends it, with all processes of its group, and returns its output so far.
     *
     * @throws EnvironmentFailed if it may still be running
     */
    String stop();
  }

  /** The same with other statements or lines. */
  public Command with(List<String> other) {
    return new Command(language, other, database, user);
  }

  public String text() {
    return String.join(language == Language.SQL ? "; " : "\n", parts);
  }
}
