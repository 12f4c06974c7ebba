package dev.ordeal.agent.postgres.connection;

import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the checkpointer and the WAL senders. A wait event does not show that a process sleeps: it
 * stays until the woken process gets the CPU. So the kernel must report the same sleep before and
 * after the query.
 */
public final class SyncRepProcessQuery {
  /** A logical sender can decode for a long time, and only matters if it is named. */
  private static final String SQL =
      """
      SELECT a.pid, w.pid IS NULL,
        a.wait_event IN ('CheckpointerMain', 'CheckpointWriteDelay', 'WalSenderMain'),
        CASE WHEN w.pid IS NULL THEN (SELECT checkpoint_lsn FROM pg_control_checkpoint())
          ELSE coalesce(w.sent_lsn, '0/0') END,
        coalesce(w.flush_lsn, '0/0')
      FROM pg_stat_get_activity(NULL) AS a LEFT JOIN pg_stat_get_wal_senders() AS w USING (pid)
      WHERE a.backend_type = 'checkpointer'
        OR w.state NOT IN ('startup', 'backup') AND (a.datid IS NULL OR w.sync_priority > 0)\
      """;

  private SyncRepProcessQuery() {}

  public static List<SyncRepProcess> read(LocalSession session) throws SQLException {
    Map<Long, String> sleeps = new HashMap<>();
    for (long pid : session.rows(SQL, row -> row.getLong(1))) {
      sleep(pid).ifPresent(sleep -> sleeps.put(pid, sleep));
    }
    return session.rows(SQL, row -> process(row, sleeps));
  }

  private static SyncRepProcess process(ResultSet row, Map<Long, String> sleeps)
      throws SQLException {
    long pid = row.getLong(1);
    boolean asleep =
        row.getBoolean(3) && sleep(pid).filter(now -> now.equals(sleeps.get(pid))).isPresent();
    Lsn position = Lsn.parse(row.getString(4));
    return row.getBoolean(2)
        ? new SyncRepProcess.Checkpointer(asleep, position)
        : new SyncRepProcess.Sender(pid, asleep, position, Lsn.parse(row.getString(5)));
  }

  private static Optional<String> sleep(long pid) {
    try {
      Path status = Path.of("/proc", Long.toString(pid), "status");
      return sleepIn(Files.readString(status, StandardCharsets.ISO_8859_1));
    } catch (IOException ended) {
      return Optional.empty();
    }
  }

  /**
   * Identifies a sleep by the number of context switches. Empty unless the process sleeps with no
   * SIGHUP pending, which is the lowest bit of both masks.
   */
  static Optional<String> sleepIn(String status) {
    boolean sleeps =
        field(status, "State").equals(Optional.of("S"))
            && Stream.of("SigPnd", "ShdPnd")
                .allMatch(name ->
                    field(status, name).filter(mask -> mask.matches(".*[02468ace]")).isPresent());
    return field(status, "voluntary_ctxt_switches").filter(_ -> sleeps);
  }

  private static Optional<String> field(String status, String name) {
    return Pattern.compile("(?m)^" + name + ":\\s*(\\S+)")
        .matcher(status)
        .results()
        .map(found -> found.group(1))
        .findFirst();
  }
}
