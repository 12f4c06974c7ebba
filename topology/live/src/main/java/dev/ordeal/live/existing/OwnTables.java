package dev.ordeal.live.existing;

import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.live.sessions.UrlRoute;
import dev.ordeal.live.sessions.WorkloadTables;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** The tables of one run in a user's database. All their names begin with {@link #prefix}. */
public record OwnTables(UrlRoute route) {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final String BEGIN =
      "begin isolation level read committed; set local lock_timeout = '5s';";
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

  public OwnTables {
    if (!route.prefix().matches("ordeal_(drill|watch)_[0-9a-f]{12}_")) {
      throw new IllegalArgumentException("these are not Ordeal's tables");
    }
  }

  /** Where tables are, as the URL names it; the variables of a later process may differ. */
  public record Place(List<String> hosts, String database, String schemaName) {}

  Place place(String schema) {
    return new Place(route.url().hosts(), route.database(), schema);
  }

  public static String newPrefix(boolean isDrill) {
    return (isDrill ? OF_DRILL : "ordeal_watch_") + JournaledDrill.newId() + "_";
  }

  String prefix() {
    return route.prefix();
  }

  /**
   * Those of an earlier trial are replaced in the same transaction, so that no other drill can
   * begin. A function that the user may not call fails here, and not later as an outage.
   */
  void create(boolean again, boolean hasSensors) throws SQLException {
    route.column(
        LIMIT,
        BEGIN
            + (again ? WorkloadTables.removal(prefix()) : "")
            + WorkloadTables.creation(prefix())
            + WorkloadTables.rehearsal(prefix(), hasSensors)
            + GUARDS.formatted(prefix(), OF_DRILL)
            + "; commit");
  }

  /**
   * Drops the tables of a journal's entry.
   *
   * @throws SQLException also if they are not found at other hosts than those recorded
   */
  public static void drop(DatabaseUrl url, UndoJournal.Entry entry) throws SQLException {
    var tables =
        new OwnTables(
            new UrlRoute(
                entry.place().map(place -> url.inDatabase(place.database())).orElse(url),
                entry.id()));
    String begin =
        BEGIN
            + entry
                .place()
                .map(place ->
                    "set local search_path = \"" + place.schemaName().replace("\"", "\"\"") + "\";")
                .orElse("");
    List<String> found =
        tables.route.column(
            LIMIT,
            begin,
            "select 1 where to_regclass('" + entry.id() + "append') is not null",
            WorkloadTables.removal(entry.id()) + "commit");
    List<String> hosts = tables.route.url().hosts();
    List<String> recorded = entry.place().map(Place::hosts).orElse(hosts);
    if (found.isEmpty() && !recorded.equals(hosts)) {
      throw new SQLException(
          "they were created at %s, not at %s".formatted(String.join(",", recorded), tables.route));
    }
  }

  /** The first line of a server's or the driver's message. */
  public static String reason(SQLException error) {
    String cause =
        error.getCause() instanceof UnknownHostException
            ? "unknown host"
            : String.valueOf(error.getMessage());
    return cause
        .replaceFirst("^(ERROR|FATAL): +", "")
        .replaceFirst("(?s)(\\n|\\. Check that|\\.$).*", "");
  }
}
