package dev.ordeal.live.existing;

import dev.ordeal.live.sessions.UrlRoute;
import dev.ordeal.live.sessions.WorkloadTables;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.time.Duration;

/** The tables of one run in a user's database. All their names begin with {@link #prefix}. */
record OwnTables(UrlRoute route) {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final String OF_DRILL = "ordeal_drill_";

  /** A subscriber stops at the first change of a table that it lacks. */
  private static final String GUARDS =
      """
      do $$ declare other text; begin
        select pubname into other from pg_publication_tables where tablename = '%1$sappend';
        if found then
          raise 'the publication %% would include them, and stop its subscribers; use another database', other;
        end if;
        perform pg_advisory_xact_lock(hashtext('%2$s'));
        select relname into other from pg_class where relname ~ '^%2$s[0-9a-f]{12}_append$' and relname <> '%1$sappend';
        if found and starts_with('%1$s', '%2$s') then
          raise 'another drill has the table %%; wait for its end, or run `ordeal undo` where it was started', other;
        end if;
      end $$
      """;

  OwnTables {
    if (!WorkloadTables.prefix(route.login()).matches("ordeal_(drill|watch)_[0-9a-f]{12}_")) {
      throw new IllegalArgumentException("these are not Ordeal's tables");
    }
  }

  static String newPrefix(boolean isDrill) {
    return (isDrill ? OF_DRILL : "ordeal_watch_") + Drill.newId() + "_";
  }

  String prefix() {
    return WorkloadTables.prefix(route.login());
  }

  /**
   * Those of an earlier trial are replaced in the same transaction, so that no other drill can
   * begin.
   */
  void create(boolean again) throws SQLException {
    route.column(
        LIMIT,
        "begin isolation level read committed; set local lock_timeout = '5s';"
            + (again ? WorkloadTables.removal(prefix()) : "")
            + WorkloadTables.creation(prefix())
            + GUARDS.formatted(prefix(), OF_DRILL)
            + "; commit");
  }

  void drop() throws SQLException {
    route.column(LIMIT, WorkloadTables.removal(prefix()));
  }

  /** The first line of a server's or the driver's message. */
  static String reason(SQLException error) {
    String cause =
        error.getCause() instanceof UnknownHostException
            ? "unknown host"
            : String.valueOf(error.getMessage());
    return cause
        .replaceFirst("^(ERROR|FATAL): +", "")
        .replaceFirst("(?s)(\\n|\\. Check that|\\.$).*", "");
  }
}
