package dev.ordeal.live.audit;

import dev.ordeal.environment.Command;
import dev.ordeal.environment.running.Backups;
import dev.ordeal.evidence.Range;
import dev.ordeal.live.sessions.WorkloadTables;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Queries the primary that a restore is compared with, or the server that it has produced. */
public record RestoredServer(Queries queries, String tablePrefix) {
  private static final String RANGES =
      """
      select concat_ws(' ', min(number), max(number), writer)
      from (select writer, number, number - dense_rank() over (partition by writer order by number) as gaps from %sappend) as numbered
      group by writer, gaps order by writer, min(number)
      """;

  /** Returns the first column of the rows of some statements. */
  public interface Queries {
    List<String> column(String... statements) throws SQLException;
  }

  /**
   * Writes a restore point on a primary, in a transaction whose commit flushes and replicates it.
   */
  public static Backups.Point mark(Queries primary, String label, Optional<String> backup)
      throws IOException {
    try {
      primary.column(
          "select pg_create_restore_point('" + label.replace("'", "''") + "'), txid_current()");
      return new Backups.Point(label, backup);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Reads the statistics of a primary's archiver. */
  public static Backups.Archiver archiver(Queries primary) throws IOException {
    try {
      String[] parts =
          primary
              .column(
                  "select concat_ws(' ', archived_count, (extract(epoch from now() -"
                      + " last_archived_time) * 1000)::bigint) from pg_stat_archiver")
              .getFirst()
              .split(" ", 2);
      return new Backups.Archiver(
          Long.parseLong(parts[0]),
          Stream.of(parts)
              .skip(1)
              .findFirst()
              .map(millis -> Duration.ofMillis(Long.parseLong(millis))));
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Reads its rows, and runs the user's query.
   *
   * @param running starts a statement on it
   */
  public Backups.Restored examine(
      Duration time, Optional<String> query, Function<Command, Command.Running> running)
      throws IOException {
    SortedMap<String, List<Range>> rows = new TreeMap<>();
    try {
      for (String line : queries.column(RANGES.formatted(tablePrefix))) {
        String[] parts = line.split(" ", 3);
        rows.computeIfAbsent(parts[2], _ -> new ArrayList<>())
            .add(new Range(Long.parseLong(parts[0]), Long.parseLong(parts[1])));
      }
    } catch (SQLException e) {
      if (WorkloadTables.rowsAfter(e).isEmpty()) {
        throw new IOException("could not read the restored rows: " + e.getMessage(), e);
      }
    }
    Optional<String> answer = Optional.empty();
    if (query.isPresent()) {
      Command.Running asked =
          running.apply(
              new Command(
                  Command.Language.SQL, List.of(query.get()), Optional.empty(), Optional.empty()));
      Command.Result result =
          asked
              .await(StoredData.LIMIT)
              .orElseGet(() -> Command.Result.none("timed out" + asked.stop()));
      if (result.status().isEmpty()) {
        throw new IOException("could not run the query: " + result.output());
      }
      answer = Optional.of(result.output().strip());
    }
    return new Backups.Restored(
        time, Optional.empty(), Optional.empty(), Optional.empty(), answer, rows);
  }
}
