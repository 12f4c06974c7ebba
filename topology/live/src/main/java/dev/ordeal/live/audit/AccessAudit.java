package dev.ordeal.live.audit;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.live.LiveStores;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.ClientTls;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.live.sessions.JdbcConnector;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import dev.ordeal.live.sessions.ProtocolGreetings;
import dev.ordeal.live.store.AccessDenied;
import dev.ordeal.live.store.LiveStore;
import dev.ordeal.live.store.MemberClient;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;

/**
 * Tries every member, at its own address, as clients that it must refuse. Each attempt is paired
 * with one that differs only in its credentials, and must succeed.
 *
 * @param prefix of the cluster's keys
 * @param login of the workload
 */
public record AccessAudit(
    EnvironmentPlan plan, Addresses addresses, Secrets secrets, String prefix, Login login) {
  private static final String KEY = "access-test";
  private static final String INVALID_AUTHORIZATION = "28000";

  public void run(Recorder recorder) {
    var tester = new ConnectionTester(recorder, Event.ConnectionTest.ACCESS);
    for (NodeName node : plan.nodes()) {
      certificates(
          tester, node, ServicePorts.REST, "REST API", ProtocolGreetings.httpGet("/patroni"));
      logins(tester, node, ServicePorts.POSTGRESQL, "server");
      plan.nodePooler().ifPresent(_ -> logins(tester, node, ServicePorts.PROXY_PRIMARY, "pooler"));
    }
    for (NodeName proxy : plan.proxyNames()) {
      certificates(
          tester,
          proxy,
          ServicePorts.PROXY_STATISTICS,
          "statistics page",
          ProtocolGreetings.httpGet("/"));
    }
    LiveStore store = LiveStores.of(plan.store().kind());
    int port = plan.store().kind().clientPort();
    for (NodeName member : plan.store().members()) {
      certificates(tester, member, port, "client port", store.ping(plan, port).orElseThrow());
      try (MemberClient client = store.client(plan, addresses, member)) {
        accounts(tester, member, client);
      }
    }
  }

  private void certificates(
      ConnectionTester tester, NodeName member, int port, String service, byte[] request) {
    Endpoint server = addresses.of(member, port);
    tester.mustPass(
        member,
        "a client with a certificate on its " + service,
        ConnectionTester.sending(secrets.harness().context().getSocketFactory(), server, request));
    tester.mustFail(
        member,
        "a client without a certificate on its " + service,
        ConnectionTester.sending(
            ClientTls.ANONYMOUS.context().getSocketFactory(), server, request));
  }

  /** The write goes to a key that no agent reads, in case it succeeds. */
  private void accounts(ConnectionTester tester, NodeName member, MemberClient client) {
    Duration limit = ConnectionTester.LIMIT;
    client.connectAs(secrets.otherCluster(), secrets);
    tester.mustPass(
        member,
        "another cluster's account writing its own key",
        () -> client.put(Secrets.OTHER_PREFIX + KEY, "", limit));
    tester.mustFail(
        member,
        "another cluster's account reading this cluster's configuration",
        () -> client.get(prefix + "config", limit));
    tester.mustFail(
        member,
        "another cluster's account writing a key of this cluster",
        () -> client.put(prefix + KEY, "", limit));
  }

  private void logins(ConnectionTester tester, NodeName node, int port, String service) {
    Endpoint server = addresses.of(node, port);
    tester.mustPass(node, "a login with TLS on its " + service, () -> logIn(server, login));
    tester.mustFail(
        node,
        "a login without TLS on its " + service,
        () -> logIn(server, new Login(login.database(), login.user(), login.password())));
  }

  private static void logIn(Endpoint server, Login as) throws IOException {
    try {
      JdbcConnector.open(server, as, new Properties(), ConnectionTester.LIMIT).close();
    } catch (SQLException e) {
      // PgBouncer has no specific SQLSTATE for it.
      throw INVALID_AUTHORIZATION.equals(e.getSQLState())
              || String.valueOf(e.getMessage()).contains("SSL required")
          ? new AccessDenied(String.valueOf(e.getMessage()))
          : new IOException(e.getMessage(), e);
    }
  }
}
