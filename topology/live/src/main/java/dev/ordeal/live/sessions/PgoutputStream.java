package dev.ordeal.live.sessions;

import dev.ordeal.environment.running.ChangeStream;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.names.Lsn;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationStream;

/**
 * Streams a slot with the plugin {@code pgoutput}, as a subscription or Debezium does.
 *
 * @param queries a session on the same route, which tells where the WAL ends
 */
record PgoutputStream(
    Connection queries,
    Connection replication,
    PGReplicationStream stream,
    PgoutputMessages messages)
    implements ChangeStream {
  static final String PUBLICATION = "ordeal";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  /**
   * @param published the position of the publication, before which the plugin would fail
   */
  static ChangeStream open(
      Connection queries, HostList hosts, String slot, Lsn published, Duration limit)
      throws SQLException {
    Connection replication =
        hosts.with(Map.of("replication", "database", "preferQueryMode", "simple")).open(limit);
    try (var _ = JdbcDeadlines.after(limit, replication)) {
      PGReplicationStream stream =
          replication
              .unwrap(PGConnection.class)
              .getReplicationAPI()
              .replicationStream()
              .logical()
              .withSlotName(slot)
              .withStartPosition(LogSequenceNumber.valueOf(published.bytes()))
              .withSlotOption("proto_version", 1)
              .withSlotOption("publication_names", PUBLICATION)
              // Or the driver would confirm changes that no batch has had yet.
              .withAutomaticFlush(false)
              .start();
      return new PgoutputStream(queries, replication, stream, new PgoutputMessages());
    } catch (SQLException e) {
      replication.abort(Runnable::run);
      throw e;
    }
  }

  @Override
  public Batch read(Duration limit) throws SessionFailure {
    try (var _ = JdbcDeadlines.after(limit.multipliedBy(2), replication)) {
      long deadlineNs = System.nanoTime() + limit.toNanos();
      long target =
          Lsn.parse(
                  SingleStatement.column(
                          queries, List.of("select pg_current_wal_flush_lsn()"), limit)
                      .getFirst())
              .bytes();
      while (System.nanoTime() - deadlineNs < 0) {
        ByteBuffer message = stream.readPending();
        if (message != null) {
          messages.add(message);
        }
        if (!messages.isInTransaction() && stream.getLastReceiveLSN().asLong() >= target) {
          return messages.take(true);
        } else if (message == null) {
          // The answer tells how far the server has read, and a closed socket shows.
          stream.forceUpdateStatus();
          Thread.sleep(POLL_INTERVAL);
        }
      }
      Batch batch = messages.take(false);
      if (batch.end().isEmpty()) {
        throw new SessionFailure(
            ClientOutcome.DEFINITE, ClientErrors.TIMEOUT, "the stream is silent", null);
      }
      return batch;
    } catch (SQLException e) {
      throw JdbcChangeStream.failure(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SessionFailure(ClientOutcome.DEFINITE, ClientErrors.TIMEOUT, "interrupted", e);
    }
  }

  @Override
  public void confirm(Lsn position, Duration limit) throws SessionFailure {
    try (var _ = JdbcDeadlines.after(limit, replication)) {
      stream.setFlushedLSN(LogSequenceNumber.valueOf(position.bytes()));
      stream.setAppliedLSN(LogSequenceNumber.valueOf(position.bytes()));
      stream.forceUpdateStatus();
    } catch (SQLException e) {
      throw JdbcChangeStream.failure(e);
    }
  }

  @Override
  public void close() {
    JdbcChangeStream.abort(replication);
    JdbcChangeStream.abort(queries);
  }
}
