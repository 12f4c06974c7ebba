package dev.ordeal.containers.configuration;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills {@code docker/haproxy.cfg.template}. */
public final class HaproxyConfiguration {
  private HaproxyConfiguration() {}

  /**
   * @throws IllegalArgumentException when the template has an unknown placeholder
   */
  public static String of(String template, EnvironmentPlan plan, ProxyPlan proxy) {
    boolean http = proxy.check() == ProxyPlan.Check.HTTP;
    String filled =
        withoutLines(template, "#")
            .replace("${CHECK_INTERVAL}", milliseconds(proxy.checkInterval()))
            .replace("${CHANGING_INTERVAL}", milliseconds(proxy.checkIntervalWhileChanging()))
            .replace("${DOWN_INTERVAL}", milliseconds(proxy.checkIntervalWhileDown()))
            .replace("${CHECK_LIMIT}", milliseconds(proxy.checkLimit()))
            .replace(
                " hdr Ordeal-Patience ${CHECK_PATIENCE}",
                proxy.letsAgentsWait()
                    ? " hdr Ordeal-Patience " + milliseconds(proxy.agentWaitTime())
                    : "")
            .replace("${RETRIES}", Integer.toString(proxy.connections().retries()))
            .replace("${CONNECT_LIMIT}", milliseconds(proxy.connections().connectTimeout()))
            .replace("${IDLE_LIMIT}", milliseconds(proxy.connections().idleTimeout()))
            .replace("${FALL}", Integer.toString(proxy.fall()))
            .replace("${RISE}", Integer.toString(proxy.rise()))
            .replace("${BALANCE}", proxy.balance().word())
            .replace("${LAG_QUERY}", lagQuery(proxy))
            .replace("${PRIMARY_SERVERS}", servers(plan, proxy, http))
            .replace("${REPLICA_SERVERS}", servers(plan, proxy, http));
    if (!proxy.shutdownSessions()) {
      filled = filled.replace(" on-marked-down shutdown-sessions", "");
    }
    if (!proxy.connections().redispatch()) {
      filled = withoutLines(filled, "option redispatch");
    }
    if (!http) {
      filled = withoutLines(filled, "option httpchk", "http-check");
    }
    int unfilled = filled.indexOf("${");
    if (unfilled >= 0) {
      throw new IllegalArgumentException(
          "unknown placeholder in docker/haproxy.cfg.template: "
              + filled.substring(unfilled, filled.indexOf('}', unfilled) + 1));
    }
    return filled;
  }

  private static String milliseconds(Duration time) {
    return time.toMillis() + "ms";
  }

  private static String lagQuery(ProxyPlan proxy) {
    return proxy.maximumLagBytes() > 0 ? "?lag=" + proxy.maximumLagBytes() : "";
  }

  /** An HTTP check asks the agent; a TCP check only sees whether PostgreSQL's port is open. */
  private static String servers(EnvironmentPlan plan, ProxyPlan proxy, boolean http) {
    return plan.nodes().stream()
        .map(node ->
            "    server "
                + node
                + " "
                + node
                + ":"
                + ServicePorts.POSTGRESQL
                + (http ? agentCheck(plan, proxy, node) : " check"))
        .collect(Collectors.joining("\n"));
  }

  private static String agentCheck(EnvironmentPlan plan, ProxyPlan proxy, NodeName node) {
    String check = " check port " + ServicePorts.REST;
    return proxy.letsAgentsWait() && plan.agent().kindOf(node) == AgentPlan.Kind.REFERENCE
        ? check + " downinter " + milliseconds(proxy.pauseBetweenWaitingChecks())
        : check;
  }

  private static String withoutLines(String text, String... prefixes) {
    return text.lines()
        .filter(line -> Stream.of(prefixes).noneMatch(line.strip()::startsWith))
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
