package dev.ordeal.containers.configuration;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ConnectionSecurity;
import dev.ordeal.environment.plan.PoolerPlan;
import dev.ordeal.live.security.Secrets;
import dev.ordeal.names.NodeName;
import dev.ordeal.yaml.Scalars;

/** The {@code pgbouncer.ini} of a node, or of the pooler in front. */
public final class PoolerConfiguration {
  /** A node runs PgBouncer if it has this file. */
  public static final String FILE = "/etc/ordeal/pgbouncer.ini";

  /** By default it logs every connection. */
  private static final String SETTINGS =
      """
      [databases]
      * = host=%s port=%d
      [pgbouncer]
      listen_addr = 0.0.0.0
      listen_port = %d
      listen_backlog = 4096
      unix_socket_dir =
      pidfile = /run/ordeal/pooler.pid
      admin_users = ordeal
      auth_type = scram-sha-256
      auth_file = /opt/ordeal/pooler-users
      pool_mode = %s
      default_pool_size = %d
      max_client_conn = 1000000
      ignore_startup_parameters = extra_float_digits
      server_login_retry = %s
      log_connections = 0
      log_disconnections = 0
      """;

  private static final String TLS =
      """
      client_tls_sslmode = require
      client_tls_cert_file = %1$s
      client_tls_key_file = %1$s
      server_tls_sslmode = verify-ca
      server_tls_ca_file = %2$s
      """;

  private PoolerConfiguration() {}

  public static String of(PoolerPlan pooler, ConnectionSecurity security) {
    return of(pooler, security, "127.0.0.1", ServicePorts.POSTGRESQL, ServicePorts.POOLER);
  }

  /** It listens on the same port as the proxy. */
  public static String inFrontOf(NodeName proxy, PoolerPlan pooler) {
    return of(
        pooler,
        ConnectionSecurity.NONE,
        proxy.value(),
        ServicePorts.PROXY_PRIMARY,
        ServicePorts.PROXY_PRIMARY);
  }

  private static String of(
      PoolerPlan pooler, ConnectionSecurity security, String server, int serverPort, int port) {
    return SETTINGS.formatted(
            server,
            serverPort,
            port,
            Scalars.word(pooler.mode()),
            pooler.size(),
            pooler.loginRetry().toMillis() / 1000.0)
        + pooler
            .connectTimeout()
            .map(time -> "server_connect_timeout = " + time.toMillis() / 1000.0 + "\n")
            .orElse("")
        + security
            .tls()
            .map(_ -> TLS.formatted(Secrets.MEMBER_FILE, Secrets.AUTHORITY_FILE))
            .orElse("");
  }
}
