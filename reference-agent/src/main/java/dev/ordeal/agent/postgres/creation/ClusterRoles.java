package dev.ordeal.agent.postgres.creation;

import dev.ordeal.agent.postgres.process.ServerSettings;
import java.util.List;

/** SQL for the roles that the agent creates in a new cluster. Pure. */
final class ClusterRoles {
  /** Keeps the session's later statements, even failed ones, out of the log and the statistics. */
  static final String HIDE_STATEMENTS =
      "SET log_statement = none; SET log_min_duration_statement = -1;"
          + " SET log_min_duration_sample = -1; SET log_transaction_sample_rate = 0;"
          + " SET log_min_error_statement = panic; SET debug_print_parse = off;"
          + " SET debug_print_rewritten = off; SET debug_print_plan = off;"
          + " SET log_min_messages = warning; SET track_activities = off;"
          + " SET pg_stat_statements.track_utility = off; SET pgaudit.log = none";

  private ClusterRoles() {}

  static String create(ServerSettings.User user, String attributes) {
    return "CREATE ROLE " + as(user, attributes);
  }

  /** For a restored cluster, which may have the role with an old password. */
  static String alter(ServerSettings.User user, String attributes) {
    return "ALTER ROLE " + as(user, attributes);
  }

  private static String as(ServerSettings.User user, String attributes) {
    return name(user)
        + " LOGIN "
        + attributes
        + user.password().map(password -> " PASSWORD " + literal(password)).orElse("");
  }

  /**
   * Functions that pg_rewind calls on its source (PostgreSQL's documentation of pg_rewind,
   * "Notes").
   */
  static List<String> rewindGrants(ServerSettings.User user) {
    return List.of(
            "pg_ls_dir(text, boolean, boolean)",
            "pg_stat_file(text, boolean)",
            "pg_read_binary_file(text)",
            "pg_read_binary_file(text, bigint, bigint, boolean)")
        .stream()
        .map(function -> "GRANT EXECUTE ON FUNCTION pg_catalog." + function + " TO " + name(user))
        .toList();
  }

  private static String name(ServerSettings.User user) {
    return '"' + user.name().replace("\"", "\"\"") + '"';
  }

  private static String literal(String text) {
    return "E'" + text.replace("\\", "\\\\").replace("'", "''").replace("\n", "\\n") + "'";
  }
}
