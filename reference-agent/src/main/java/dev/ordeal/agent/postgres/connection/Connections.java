package dev.ordeal.agent.postgres.connection;

import static java.util.stream.Collectors.joining;

import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.process.ServerSettings;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/** Common properties of the agent's PostgreSQL connections. */
public final class Connections {
  /** libpq options that the JDBC driver supports. */
  private static final Set<String> SHARED =
      Set.of(
          "sslmode",
          "sslcert",
          "sslkey",
          "sslrootcert",
          "sslpassword",
          "channel_binding",
          "krbsrvname");

  /** libpq name → driver name, where they differ. */
  private static final Map<String, String> DRIVER_NAMES =
      Map.of("channel_binding", "channelBinding", "krbsrvname", "kerberosServerName");

  /** The driver's properties for encryption. */
  static final Set<String> TLS =
      Set.of(
          "sslmode",
          "sslcert",
          "sslkey",
          "sslrootcert",
          "sslpassword",
          "sslfactory",
          "channelBinding");

  private Connections() {}

  /** User, password and TLS options. */
  static Properties properties(ServerSettings.User user) {
    var properties = new Properties();
    properties.setProperty("user", user.name());
    user.password().ifPresent(password -> properties.setProperty("password", password));
    user.connection()
        .forEach((name, value) -> {
          if (SHARED.contains(name)) {
            properties.setProperty(DRIVER_NAMES.getOrDefault(name, name), value);
          }
        });
    if (properties.containsKey("sslkey")) {
      properties.setProperty("sslfactory", PemSocketFactory.class.getName());
    }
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
    String hosts =
        leader.hosts().stream().map(host -> host + ":" + leader.port()).collect(joining(","));
    return DriverManager.getConnection(
        "jdbc:postgresql://" + hosts + "/" + settings.logins().database(), properties);
  }
}
