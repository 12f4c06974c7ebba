package dev.ordeal.containers.configuration;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.ProxyOptions;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills {@code docker/haproxy.cfg.template}. */
public final class HaproxyConfiguration {
  /** Session rules see the address of the PROXY protocol. */
  private static final String CONNECTIONS_PER_CLIENT =
      """
      stick-table type ip size 10k expire 1m store conn_cur
      tcp-request session track-sc0 src
      tcp-request session reject if { sc0_conn_cur gt %d }
      """;

  /**
   * After its length, a first message has the protocol version 3, or the code of a request for TLS,
   * for cancellation or for GSSAPI encryption.
   */
  private static final String POSTGRESQL_ONLY =
      """
      tcp-request inspect-delay 2s
      tcp-request content accept if { req.payload(4,2) -m bin 0003 }
      tcp-request content accept if { req.payload(4,4) -m bin 04d2162f 04d2162e 04d21630 }
      tcp-request content reject if { req.len ge 8 }
      tcp-request content reject if WAIT_END
      """;

  /** With the default connect timeout, a forgotten attempt ends before Patroni can step down. */
  private static final Duration SILENCE_AFTER_CONNECT = Duration.ofSeconds(4);

  private HaproxyConfiguration() {}

  /**
   * @param links the address from which all connections through links come
   * @throws IllegalArgumentException when the template has an unknown placeholder
   */
  public static String of(String template, EnvironmentPlan plan, ProxyPlan proxy, String links) {
    ProxyOptions options = proxy.options();
    boolean http = proxy.check() == ProxyPlan.Check.HTTP;
    String filled =
        withoutLines(template, "#")
            .replace("${CHECK_INTERVAL}", milliseconds(proxy.checkIntervalWhileUp(plan.security())))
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
            .replace("${MAXIMUM_CONNECTIONS}", Integer.toString(options.maximumConnections()))
            .replace("${SERVER_CONNECTIONS}", Integer.toString(options.serverConnections()))
            .replace("${PROCESS}\n", process(options).indent(4))
            .replace(
                "${STATISTICS_TLS}",
                plan.security()
                    .tls()
                    .map(tls -> " ssl" + tlsFiles(tls.clientCertificates()))
                    .orElse(""))
            .replace("${PRIMARY_RULES}\n", filters(options).indent(4))
            .replace(
                "${REPLICA_RULES}\n", (proxyProtocol(options, links) + filters(options)).indent(4))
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

  private static String process(ProxyOptions options) {
    return options.threads().map("nbthread %d\n"::formatted).orElse("")
        + (options.isolated() ? "chroot /var/lib/haproxy\nuser haproxy\ngroup haproxy\n" : "");
  }

  private static String tlsFiles(boolean verify) {
    return " crt %s ca-file %s verify %s"
        .formatted(Secrets.MEMBER_FILE, Secrets.AUTHORITY_FILE, verify ? "required" : "none");
  }

  private static String proxyProtocol(ProxyOptions options, String links) {
    return options.proxyProtocol()
        ? "tcp-request connection expect-proxy layer4 if { src " + links + " }\n"
        : "";
  }

  private static String filters(ProxyOptions options) {
    return options.connectionsPerClient().map(CONNECTIONS_PER_CLIENT::formatted).orElse("")
        + (options.postgresqlOnly() ? POSTGRESQL_ONLY : "");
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
                + " ipv4@"
                + node
                + ":"
                + (plan.nodePooler().isPresent() ? ServicePorts.POOLER : ServicePorts.POSTGRESQL)
                + (http ? agentCheck(plan, proxy, node) : " check")
                + silenceLimit(proxy))
        .collect(Collectors.joining("\n"));
  }

  /**
   * HAProxy 3.0.11 forgets a session that {@code shutdown-sessions} ends while it connects. Without
   * this limit it would connect when the node returns, send nothing, and delay the shutdown of
   * PostgreSQL by a minute. That release ignores {@code tcp-ut} unless the line has an IP address,
   * or a name with its address family.
   */
  private static String silenceLimit(ProxyPlan proxy) {
    // The checks must notice a silent server first, as they do in the simulation.
    Duration interval =
        Collections.max(List.of(proxy.checkInterval(), proxy.checkIntervalWhileChanging()));
    Duration limit =
        Collections.max(
            List.of(
                proxy.connections().connectTimeout().plus(SILENCE_AFTER_CONNECT),
                interval.plus(proxy.checkLimit()).multipliedBy(proxy.fall())));
    return proxy.shutdownSessions() ? " tcp-ut " + milliseconds(limit) : "";
  }

  private static String agentCheck(EnvironmentPlan plan, ProxyPlan proxy, NodeName node) {
    String check =
        " check port "
            + ServicePorts.REST
            + plan.security()
                .tls()
                .map(_ -> " check-ssl verifyhost " + node + tlsFiles(true))
                .orElse("");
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
