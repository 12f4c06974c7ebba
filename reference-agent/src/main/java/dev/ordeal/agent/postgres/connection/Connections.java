package dev.ordeal.agent.postgres.connection;

import static java.util.stream.Collectors.joining;

import dev.ordeal.agent.policy.model.HostPort;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Common properties of the agent's PostgreSQL connections. */
public final class Connections {
  /** libpq name → driver name, where they differ. */
  private static final Map<String, String> DRIVER_NAMES =
      Map.of(
          "channel_binding",
          "channelBinding",
          "krbsrvname",
          "kerberosServerName",
          "sslnegotiation",
          "sslNegotiation");

  private Connections() {}

  /** User, password and TLS options. */
  static Properties properties(ServerSettings.User user) {
    var properties = new Properties();
    properties.setProperty("user", user.name());
    user.password().ifPresent(password -> properties.setProperty("password", password));
    user.connection()
        .forEach(
            (name, value) -> properties.setProperty(DRIVER_NAMES.getOrDefault(name, name), value));
    properties.setProperty("sslfactory", PemSocketFactory.class.getName());
    // The configuration admits no gssencmode that requires it.
    properties.setProperty("gssEncMode", "disable");
    properties.setProperty("tcpKeepAlive", "true");
    return properties;
  }

  /** Connects to the leader as pg_rewind's user, which may read files there. */
  public static Connection open(ServerSettings settings, Upstream leader) throws SQLException {
    Properties properties = properties(settings.logins().rewind());
    properties.setProperty("ApplicationName", settings.name());
    properties.setProperty("connectTimeout", "2");
    properties.setProperty("loginTimeout", "3");
    properties.setProperty("socketTimeout", "5");
    properties.setProperty("targetServerType", "primary");
    return DriverManager.getConnection(
        url(leader.hosts(), leader.port(), settings.logins().database()), properties);
  }

  /** The driver's URL; the hosts are names or addresses without brackets. */
  static String url(List<String> hosts, int port, String database) {
    return hosts.stream()
            .map(host -> HostPort.authority(host, port))
            .collect(joining(",", "jdbc:postgresql://", "/"))
        + URLEncoder.encode(database, StandardCharsets.UTF_8);
  }
}
