package dev.ordeal.containers.sessions;

import dev.ordeal.containers.addresses.Endpoint;
import dev.ordeal.containers.sessions.JdbcConnector.Login;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The hosts in a client's connection URL; the JDBC driver tries them in order.
 *
 * <p>The driver's timeout for one host is at least a second, so silent hosts can use up a client's
 * limit before the right one has its turn. After that has happened, logins begin with the next host
 * for a while.
 */
final class HostList {
  /** As long as the driver remembers the state of a host by default. */
  private static final Duration MEMORY = Duration.ofSeconds(10);

  /** Which servers a client accepts. */
  enum Target {
    /** Whatever a proxy has chosen, so that its mistakes show. */
    ANY("any"),
    PRIMARY("primary"),
    /** A random replica, or the primary if none answers. */
    REPLICA("preferSecondary");

    private final String serverType;

    Target(String serverType) {
      this.serverType = serverType;
    }
  }

  /** The number of hosts that go to the end of the list until that instant. */
  private record Rotation(int hosts, long untilNs) {}

  private final List<Endpoint> hosts;
  private final Target target;
  private final Login login;
  private final AtomicReference<Rotation> rotation = new AtomicReference<>(new Rotation(0, 0));

  HostList(List<Endpoint> hosts, Target target, Login login) {
    this.hosts = List.copyOf(hosts);
    this.target = target;
    this.login = login;
  }

  /**
   * @throws SQLTimeoutException when no connection is established within {@code limit}
   */
  Connection open(Duration limit) throws SQLException {
    Rotation seen = rotation.get();
    int first = System.nanoTime() - seen.untilNs() < 0 ? seen.hosts() : 0;
    List<Endpoint> ordered = new ArrayList<>(hosts);
    Collections.rotate(ordered, -first);
    try {
      Connection connection = JdbcConnector.open(ordered, login, properties(limit), limit);
      // The socket timeout was for the login; statements have limits of their own.
      connection.setNetworkTimeout(Runnable::run, 0);
      return connection;
    } catch (SQLTimeoutException e) {
      rotation.compareAndSet(
          seen, new Rotation((first + 1) % hosts.size(), System.nanoTime() + MEMORY.toNanos()));
      throw e;
    }
  }

  private Properties properties(Duration limit) {
    var properties = new Properties();
    properties.setProperty("targetServerType", target.serverType);
    if (hosts.size() > 1) {
      long seconds = Math.max(1, limit.dividedBy(hosts.size()).toSeconds());
      properties.setProperty("connectTimeout", String.valueOf(seconds));
      properties.setProperty("socketTimeout", String.valueOf(seconds));
      properties.setProperty("loadBalanceHosts", String.valueOf(target == Target.REPLICA));
      // The driver's cache of host states is one for the JVM: it would outlast a trial.
      properties.setProperty("hostRecheckSeconds", "0");
    }
    return properties;
  }
}
