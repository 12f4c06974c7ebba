package dev.ordeal.live.audit;

import dev.ordeal.environment.Command;
import dev.ordeal.environment.WalChain;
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

  /** Writes a restore point on a primary. */
  public static Backups.Point mark(Queries primary, String label, Optional<String> backup)
      throws IOException {
    try {
      String segment =
          primary
              .column(
                  "select pg_walfile_name(pg_create_restore_point('"
                      + label.replace("'", "''")
                      + "'))")
              .getFirst();
      return new Backups.Point(label, WalChain.timelineOf(segment), backup);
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
