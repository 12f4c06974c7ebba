package dev.ordeal.live.audit;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.ProtocolGreetings;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tests the filters of every proxy's ports. It connects at the proxy's own address, so that it is
 * another client than those behind the links.
 */
public record FilterAudit(EnvironmentPlan plan, Addresses addresses) {
  /**
   * A server answers it with an error, whereas it closes the connection at HTTP just as a filter
   * does.
   */
  private static final int UNKNOWN_PROTOCOL = 9 << 16;

  public void run(Optional<Integer> connectionsPerClient, Recorder recorder) {
    var tester = new ConnectionTester(recorder, Event.ConnectionTest.FILTER);
    for (NodeName proxy : plan.proxyNames()) {
      testProtocols(tester, proxy, ServicePorts.PROXY_PRIMARY, "writes");
      if (plan.nodes().size() > 1) {
        testProtocols(tester, proxy, ServicePorts.PROXY_REPLICAS, "reads");
      }
      connectionsPerClient.ifPresent(limit -> testLimit(tester, proxy, limit));
    }
  }

  private void testProtocols(ConnectionTester tester, NodeName proxy, int purpose, String use) {
    Endpoint port = addresses.of(proxy, purpose);
    tester.mustPass(
        proxy,
        "a PostgreSQL client on the port for " + use,
        sending(port, ProtocolGreetings.startup()));
    tester.mustFail(
        proxy,
        "a client of another protocol on the port for " + use,
        sending(port, ProtocolGreetings.startup(UNKNOWN_PROTOCOL)));
  }

  private void testLimit(ConnectionTester tester, NodeName proxy, int limit) {
    Endpoint port = addresses.of(proxy, ServicePorts.PROXY_PRIMARY);
    List<Socket> open = new ArrayList<>();
    try {
      tester.mustPass(
          proxy,
          limit + " connections of one address",
          () -> {
            while (open.size() < limit) {
              open.add(new Socket());
              ConnectionTester.exchange(open.getLast(), port, ProtocolGreetings.startup());
            }
          });
      tester.mustFailBeyond(proxy, limit, sending(port, ProtocolGreetings.startup()));
      Endpoint link =
          addresses.listen(new Link(Link.CLIENTS, proxy.value(), ServicePorts.PROXY_PRIMARY));
      tester.mustPass(
          proxy,
          "another address while one is at its limit",
          sending(link, ProtocolGreetings.startup()));
    } finally {
      open.forEach(FilterAudit::close);
    }
  }

  private static ConnectionTester.Attempt sending(Endpoint server, byte[] request) {
    return () -> {
      var socket = new Socket();
      try {
        ConnectionTester.exchange(socket, server, request);
      } finally {
        close(socket);
      }
    };
  }

  /** Waits until the proxy has closed its side, so that the connection no longer counts. */
  private static void close(Socket socket) {
    try (socket) {
      socket.shutdownOutput();
      socket.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // It has ended either way.
    }
  }
}
