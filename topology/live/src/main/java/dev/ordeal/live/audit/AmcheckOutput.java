package dev.ordeal.live.audit;

import dev.ordeal.environment.Command;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reads the result of pg_amcheck, whose exit code is the same for corruption and for other errors.
 */
final class AmcheckOutput {
  private static final Pattern REPORT =
      Pattern.compile("(?m)^(?:heap table|btree index) .*:\n +.*");

  /** A damaged tuple, or words of the errors that the server and amcheck raise for damage. */
  private static final Pattern CORRUPTION =
      Pattern.compile(
          ", block \\d+|corrupt|invariant|lacks|invalid page|zero page|could not read block|could"
              + " not open file|not a btree|mismatch|not in agreement|downlink|down-link|missing"
              + " chunk|could not access status");

  private static final int MOST_TEXT = 300;

  private AmcheckOutput() {}

  /**
   * The first report of corruption.
   *
   * @throws SQLException if there is none, but not everything was checked
   */
  static Optional<String> corruption(Command.Result result) throws SQLException {
    String output = result.output();
    Optional<String> found =
        REPORT
            .matcher(output)
            .results()
            .map(MatchResult::group)
            .filter(report -> CORRUPTION.matcher(report).find())
            .findFirst();
    if (found.isEmpty()
        && (!result.status().equals(Optional.of(0)) || output.contains("skipping"))) {
      throw new SQLException(output.substring(0, Math.min(output.length(), MOST_TEXT)));
    }
    return found;
  }
}
