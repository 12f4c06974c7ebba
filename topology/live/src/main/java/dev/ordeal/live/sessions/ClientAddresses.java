package dev.ordeal.live.sessions;

import dev.ordeal.environment.Link;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/**
 * Creates sockets that announce a client's address by the PROXY protocol, as a load balancer does:
 * through a link, all connections come from Toxiproxy's address. The JDBC driver loads this class
 * by its name.
 */
public final class ClientAddresses extends UnconnectedSockets {
  private static final String PROPERTY = "ordealClientAddress";

  private final String address;

  public ClientAddresses(Properties connection) {
    address = connection.getProperty(PROPERTY);
  }

  /** Whether the proxy expects the header on {@code link}. */
  public static boolean areSentOn(EnvironmentPlan plan, Link link) {
    return link.port() == ServicePorts.PROXY_REPLICAS
        && plan.route().proxies().stream().anyMatch(proxy -> proxy.options().proxyProtocol());
  }

  /** The address of a client. No network has it, and no packet is sent to it. */
  public static String of(int client) {
    return "198.19.%d.%d".formatted(client / 250 % 250, client % 250 + 1);
  }

  /** The same login from {@code address}. */
  static Login from(String address, Login login) {
    Map<String, String> properties = new HashMap<>(login.properties());
    properties.put("socketFactory", ClientAddresses.class.getName());
    properties.put(PROPERTY, address);
    return new Login(login.database(), login.user(), login.password(), properties);
  }

  @Override
  public Socket createSocket() {
    return new Socket() {
      @Override
      public void connect(SocketAddress endpoint, int timeout) throws IOException {
        super.connect(endpoint, timeout);
        getOutputStream().write(ProtocolGreetings.proxyHeader(address));
      }
    };
  }
}
