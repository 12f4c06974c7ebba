package dev.ordeal.live.sessions;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.security.Security;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.postgresql.jdbcurlresolver.PgPassParser;
import org.postgresql.ssl.DefaultJavaSSLFactory;

/** The way to a server that a URL describes. */
public final class UrlRoute {
  private static final Map<String, String> DRIVER_NAMES =
      Map.of("channel_binding", "channelBinding", "sslnegotiation", "sslNegotiation");

  static {
    // A failover may change what a name stands for. Java reads these before its first lookup.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  final HostList hosts;
  private final Login login;
  private final String name;

  /**
   * @param prefix that of Ordeal's tables
   * @throws UnsupportedProject if the URL and the variables of this process name no valid server
   */
  public UrlRoute(DatabaseUrl given, String prefix) {
    DatabaseUrl url;
    try {
      url = given.with(System.getenv());
    } catch (IllegalArgumentException e) {
      throw new UnsupportedProject(e.getMessage() + "; check the URL and the PG variables");
    }
    List<Endpoint> endpoints = url.hosts().stream().map(Endpoint::parse).toList();
    String database = url.options().getOrDefault("dbname", "");
    String user = url.options().getOrDefault("user", "");
    String password =
        Optional.ofNullable(url.options().get(DatabaseUrl.PASSWORD))
            .or(() ->
                endpoints.stream()
                    .map(each ->
                        PgPassParser.getPassword(each.address(), "" + each.port(), database, user))
                    .filter(Objects::nonNull)
                    .findFirst())
            .orElse("");
    login = new Login(database, user, password, properties(url, prefix));
    name = String.join(",", url.hosts());
    hosts =
        new HostList(
            endpoints,
            switch (url.options().getOrDefault(DatabaseUrl.TARGET, "any")) {
              case "any" -> HostList.Target.ANY;
              case "read-write", "primary" -> HostList.Target.PRIMARY;
              default -> HostList.Target.REPLICA;
            },
            login);
  }

  private static Map<String, String> properties(DatabaseUrl url, String prefix) {
    // A pooler in transaction mode may not know a statement that was prepared by name.
    Map<String, String> properties =
        new HashMap<>(Map.of("prepareThreshold", "0", WorkloadTables.PREFIX, prefix));
    url.options()
        .forEach((key, value) -> properties.put(DRIVER_NAMES.getOrDefault(key, key), value));
    List.of("host", "port", "dbname", "user", DatabaseUrl.PASSWORD, DatabaseUrl.TARGET)
        .forEach(properties::remove);
    if (properties.remove("sslrootcert", "system")) {
      properties.put("sslfactory", DefaultJavaSSLFactory.class.getName());
      properties.putIfAbsent("sslmode", "verify-full");
    }
    return properties;
  }

  public Login login() {
    return login;
  }

  /** The first column of the rows of these statements, on one new connection. */
  public List<String> column(Duration limit, String... statements) throws SQLException {
    try (Connection connection = hosts.open(limit)) {
      return SingleStatement.column(connection, List.of(statements), limit);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
