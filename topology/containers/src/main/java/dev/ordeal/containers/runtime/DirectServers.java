package dev.ordeal.containers.runtime;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.steady.ObservedStart;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.live.Logins;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.ClientErrors;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.SingleStatement;
import dev.ordeal.live.sessions.WorkloadTables;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.io.IOException;
import java.net.Socket;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * The direct queries to the servers, bypassing the links, that the start of an environment in
 * containers needs.
 */
record DirectServers(EnvironmentPlan plan, Addresses addresses, EnvironmentClients clients)
    implements ObservedStart.Servers {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** Only a privileged user sees {@code primary_conninfo} in {@code pg_settings}. */
  private static final String ARCHIVE_FED =
      "select count(*) = 2 from pg_settings where (name = 'restore_command' and setting <> '')"
          + " or (name = 'primary_conninfo' and setting = '')";

  @Override
  public Optional<SessionFailure> loginFailure(NodeName node) {
    try {
      query(node, "select 1");
      return Optional.empty();
    } catch (SQLException e) {
      return Optional.of(failure(e));
    }
  }

  @Override
  public boolean isArchiveFed(NodeName node) {
    try {
      return query(node, ARCHIVE_FED).equals(Optional.of("t"));
    } catch (SQLException e) {
      // The next poll asks again.
      return false;
    }
  }

  /** In a copy, the clients' user may lack the right, or be known only to a connection pooler. */
  @Override
  public Lsn createTables(NodeName primary, boolean switchWal) throws SessionFailure {
    Logins logins = clients.logins();
    Login owner = !plan.offers(Capability.FULL_ACCESS) ? logins.probes() : logins.workload();
    try {
      Lsn created = WorkloadTables.create(server(primary), owner, LIMIT);
      if (switchWal && logins.superuser().isPresent()) {
        SingleStatement.execute(
            server(primary), logins.superuser().get(), "select pg_switch_wal()", LIMIT);
      }
      return created;
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  @Override
  public boolean routeListens() {
    return plan.writeLinks().stream().anyMatch(this::listens);
  }

  private boolean listens(Link link) {
    try (var socket = new Socket()) {
      Endpoint endpoint = addresses.of(new NodeName(link.destination()), link.port());
      socket.connect(endpoint.socketAddress(), (int) LIMIT.toMillis());
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void chooseSensors() {
    clients.probes().chooseSensors();
  }

  private Optional<String> query(NodeName node, String sql) throws SQLException {
    return SingleStatement.execute(server(node), clients.logins().probes(), sql, LIMIT);
  }

  private Endpoint server(NodeName node) {
    return addresses.of(node, ServicePorts.POSTGRESQL);
  }

  private static SessionFailure failure(SQLException error) {
    return new SessionFailure(
        ClientOutcome.DEFINITE,
        ClientErrors.name(error),
        String.valueOf(error.getMessage()),
        error);
  }
}
