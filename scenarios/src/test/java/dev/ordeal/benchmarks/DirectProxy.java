package dev.ordeal.benchmarks;

import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.containers.addresses.AddressPlan;
import dev.ordeal.containers.configuration.HaproxyConfiguration;
import dev.ordeal.containers.configuration.Home;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcSessions;
import dev.ordeal.names.NodeName;
import java.util.regex.Pattern;

/**
 * A second proxy in the proxy's container with the same configuration except for its ports and the
 * servers' addresses: these are the containers' own, so that it uses no link.
 */
final class DirectProxy {
  /** The difference between its ports and those of the usual proxy. */
  private static final int PORT_OFFSET = 10_000;

  private static final String SCRIPT =
      "printf '%s' \"$1\" >/tmp/direct.cfg && exec haproxy -db -f /tmp/direct.cfg";

  private DirectProxy() {}

  /**
   * Starts it, and returns sessions to the leader through it. It needs a moment to find the leader,
   * and ends with its container.
   */
  static Sessions start(ContainerEnvironment environment) {
    EnvironmentPlan plan = environment.plan();
    AddressPlan addresses = environment.containers().addresses();
    NodeName proxy = plan.proxyNames().getFirst();
    String configuration =
        HaproxyConfiguration.of(
            Home.haproxyTemplate(), plan, plan.route().proxies().getFirst(), addresses.toxiproxy());
    environment
        .containers()
        .member(proxy)
        .execDetached(
            "haproxy", "bash", "-c", SCRIPT, "direct", of(configuration, plan, addresses));
    var endpoint = new Endpoint(addresses.of(proxy), primaryPort());
    return new JdbcSessions(
        addresses,
        entry -> {
          if (entry instanceof Sessions.Entry.Primary) {
            return endpoint;
          }
          throw new IllegalArgumentException("without links only to the leader: " + entry.path());
        },
        environment.clients().logins().workload());
  }

  /** The port on which it takes writes. */
  static int primaryPort() {
    return ServicePorts.PROXY_PRIMARY + PORT_OFFSET;
  }

  /** The configuration of the proxy, without links. */
  static String of(String configuration, EnvironmentPlan plan, AddressPlan addresses) {
    String direct = configuration;
    for (NodeName node : plan.nodes()) {
      direct =
          direct.replace(
              " ipv4@" + node + ":" + ServicePorts.POSTGRESQL,
              " " + addresses.of(node) + ":" + ServicePorts.POSTGRESQL);
    }
    return Pattern.compile("(?<=0\\.0\\.0\\.0:)\\d+")
        .matcher(direct)
        .replaceAll(port -> Integer.toString(Integer.parseInt(port.group()) + PORT_OFFSET));
  }
}
