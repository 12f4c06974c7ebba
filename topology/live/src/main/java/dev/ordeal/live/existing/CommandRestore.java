package dev.ordeal.live.existing;

import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.environment.running.Backups;
import dev.ordeal.live.application.SqlCommand;
import dev.ordeal.live.audit.RestoredServer;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.UrlRoute;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restores a backup of a user's cluster by the user's command, and reads the server that this
 * starts.
 *
 * @param writes the route of the cluster, with the prefix of Ordeal's tables
 * @param failures receives the failure of the command, whose output may have secrets and is not
 *     stored
 */
record CommandRestore(
    World world,
    UrlRoute writes,
    DatabaseUrl server,
    DrillCommands.Restore command,
    Consumer<Shell.Failed> failures)
    implements Backups {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration ARCHIVER_LIMIT = Duration.ofSeconds(90);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  @Override
  public String take(NodeName primary) throws IOException {
    throw new IOException("a cluster that already runs has its own backups");
  }

  @Override
  public Point mark(NodeName primary, String label) throws IOException {
    return RestoredServer.mark(
        statements -> writes.column(LIMIT, statements), label, Optional.empty());
  }

  @Override
  public Archiver archiver(NodeName primary) throws IOException {
    return RestoredServer.archiver(statements -> writes.column(LIMIT, statements));
  }

  @Override
  public Restored restore(Order order) {
    try {
      Optional<String> fault = order.archivesFirst() ? archiveAll() : Optional.empty();
      try {
        Restored result = run(order);
        return new Restored(
            result.time(),
            result.failure(),
            result.unknown(),
            fault,
            result.answer(),
            result.rows());
      } catch (IOException e) {
        return Restored.after(e, Duration.ZERO, fault);
      }
    } catch (SQLException e) {
      return Restored.after(
          new IOException(
              "could not archive the current segment: "
                  + OwnTables.reason(e)
                  + "; grant pg_switch_wal(), or set `losing`",
              e),
          Duration.ZERO,
          Optional.empty());
    }
  }

  /**
   * Returns what the archiver has failed to do. Without one, the WAL may be streamed to the
   * archive.
   */
  private Optional<String> archiveAll() throws SQLException {
    String segment = writes.column(LIMIT, "select pg_walfile_name(pg_switch_wal() - 1)").getFirst();
    String isArchived =
        "select 1 from pg_stat_archiver where current_setting('archive_mode') = 'off' or"
            + " length(last_archived_wal) >= 24 and left(last_archived_wal, 24) >= '"
            + segment
            + "'";
    Moment deadline = world.monotonic().plus(ARCHIVER_LIMIT);
    while (writes.column(LIMIT, isArchived).isEmpty()) {
      if (world.monotonic().isAfter(deadline)) {
        return Optional.of(
            "The primary has not archived the segment %s within %s"
                .formatted(segment, DurationText.of(ARCHIVER_LIMIT)));
      }
      world.sleep(POLL_INTERVAL);
    }
    return Optional.empty();
  }

  private Restored run(Order order) throws IOException {
    UrlRoute restored = writes.at(server);
    String since = "select 1 where extract(epoch from now() - pg_postmaster_start_time()) <= %d";
    Map<String, String> variables =
        Map.of("ORDEAL_RESTORE_POINT", order.point().map(Point::label).orElse(""));
    Moment begun = world.monotonic();
    try {
      new LocalCommands(command.file(), variables, command.limit()).run(command.script());
    } catch (Shell.Failed e) {
      failures.accept(e);
      throw new Failed(String.valueOf(e.getMessage()));
    }
    awaitPromotion(restored, begun.plus(command.limit()));
    Duration time = world.monotonic().since(begun);
    try {
      // A member of the cluster has all rows without any restore.
      if (restored.column(LIMIT, since.formatted(time.toSeconds() + 2)).isEmpty()) {
        throw new IOException(
            "the server at "
                + restored
                + " ran before the command; check `existing.restore.server`");
      }
    } catch (SQLException e) {
      throw new IOException(OwnTables.reason(e), e);
    }
    return new RestoredServer(
            statements -> restored.column(command.limit(), statements), writes.prefix())
        .examine(
            time,
            order.query(),
            query ->
                new SqlCommand(
                    Endpoint.parse(restored.url().hosts().getFirst()),
                    restored.direct(restored.database()),
                    query));
  }

  private void awaitPromotion(UrlRoute restored, Moment deadline) throws IOException {
    while (true) {
      String obstacle = "it is still in recovery";
      try {
        if (!restored.column(LIMIT, "select 1 where not pg_is_in_recovery()").isEmpty()) {
          return;
        }
      } catch (SQLException e) {
        obstacle = OwnTables.reason(e);
        if (LoginAdvice.concernsPassword(e)) {
          throw new IOException("could not log in at " + restored + ": " + obstacle, e);
        }
      }
      if (world.monotonic().isAfter(deadline)) {
        throw new Failed(
            "the server at %s was not ready within %s: %s"
                .formatted(restored, DurationText.of(command.limit()), obstacle));
      }
      world.sleep(POLL_INTERVAL);
    }
  }
}
