package dev.ordeal.agent.postgres.connection;

import dev.ordeal.agent.cycle.LivenessProbe;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.Query;
import org.postgresql.core.QueryExecutor;
import org.postgresql.core.ResultHandlerBase;
import org.postgresql.jdbc.PreferQueryMode;
import org.postgresql.util.PSQLException;

/**
 * Probes a server over a replication connection, which {@code pg_hba.conf} permits to every
 * standby. It takes one of {@code max_wal_senders}, but does not stream and so delays no shutdown.
 */
public final class ReplicationProbe implements LivenessProbe {
  /**
   * An idle WAL sender has no timeout, and would keep its place for hours after a standby has died.
   */
  private static final String KEEPALIVES =
      "-c tcp_keepalives_idle=60 -c tcp_keepalives_interval=5 -c tcp_keepalives_count=3";

  /**
   * Makes the driver send only a Sync message, which the server answers with ReadyForQuery. Any
   * command would be written to the log under {@code log_replication_commands}.
   */
  private static final Query NO_STATEMENTS =
      (Query)
          Proxy.newProxyInstance(
              Query.class.getClassLoader(),
              new Class<?>[] {Query.class},
              (_, method, _) ->
                  switch (method.getName()) {
                    case "getSubqueries" -> new Query[0];
                    case "isEmpty" -> true;
                    default -> null;
                  });

  private final ServerSettings settings;
  private final Upstream server;
  private @Nullable Connection connection;

  public ReplicationProbe(ServerSettings settings, Upstream server) {
    this.settings = settings;
    this.server = server;
  }

  @Override
  public Reply ask() {
    try {
      QueryExecutor protocol = open().unwrap(BaseConnection.class).getQueryExecutor();
      protocol.setPreferQueryMode(PreferQueryMode.EXTENDED);
      protocol.execute(
          NO_STATEMENTS, null, new IgnoringWarnings(), 0, 0, QueryExecutor.QUERY_SUPPRESS_BEGIN);
      return Reply.ANSWERED;
    } catch (SQLException e) {
      close();
      return e instanceof PSQLException error && error.getServerErrorMessage() != null
          ? Reply.REJECTED
          : Reply.NONE;
    }
  }

  private Connection open() throws SQLException {
    Connection open = connection;
    if (open == null) {
      Properties properties = Connections.properties(settings.logins().replication());
      properties.setProperty("ApplicationName", settings.name() + SUFFIX);
      properties.setProperty("options", KEEPALIVES);
      open =
          LeaderConnection.open(
              Connections.url(server.hosts(), server.port(), "postgres"), properties, "true");
      connection = open;
    }
    return open;
  }

  @Override
  public void close() {
    Connection open = connection;
    connection = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (SQLException e) {
      // The connection is discarded anyway.
    }
  }

  private static final class IgnoringWarnings extends ResultHandlerBase {
    @Override
    public void handleWarning(SQLWarning warning) {}
  }
}
