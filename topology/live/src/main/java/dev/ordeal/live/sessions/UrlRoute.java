package dev.ordeal.live.sessions;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DatabaseUrl;
import dev.ordeal.live.network.Endpoint;
import dev.ordeal.live.sessions.JdbcConnector.Login;
import java.nio.file.Path;
import java.security.Security;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Connects to the PostgreSQL server that a user's URL names. */
public final class UrlRoute {
  private static final Map<String, String> DRIVER_NAMES =
      Map.of("channel_binding", "channelBinding", "sslnegotiation", "sslNegotiation");

  static {
    // A failover may change what a name stands for. Java reads these before its first lookup.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }

  private final DatabaseUrl url;
  private final List<Endpoint> endpoints;
  private final Map<String, String> properties;
  private final PasswordFile passwords;
  private final Optional<UnconnectedSockets> sockets;
  private final ConnectionBudget ownQueries;

  /**
   * @param prefix that of Ordeal's tables
   * @throws UnsupportedProject if the URL and the variables of this process name no valid server
   */
  public UrlRoute(DatabaseUrl given, String prefix) {
    this(given, prefix, System.getenv());
  }

  public UrlRoute(DatabaseUrl given, String prefix, Map<String, String> variables) {
    this(given, prefix, variables, Optional.empty());
  }

  /**
   * @param sockets for the connections through the URL, but not for {@link #direct} ones
   */
  public UrlRoute(
      DatabaseUrl given,
      String prefix,
      Map<String, String> variables,
      Optional<UnconnectedSockets> sockets) {
    this.sockets = sockets;
    ownQueries = budget(sockets);
    Path home = Path.of(variables.getOrDefault("HOME", System.getProperty("user.home")));
    try {
      url = given.with(variables);
      properties = properties(url, prefix);
      LibpqTls.configure(properties, home.resolve(".postgresql"));
    } catch (IllegalArgumentException e) {
      throw new UnsupportedProject(e.getMessage() + "; check the URL and the PG variables");
    }
    endpoints = url.hosts().stream().map(Endpoint::parse).toList();
    passwords =
        PasswordFile.read(
            Optional.ofNullable(url.options().get("passfile"))
                .map(Path::of)
                .orElse(home.resolve(".pgpass")));
  }

  private static Map<String, String> properties(DatabaseUrl url, String prefix) {
    // A pooler in transaction mode may not know a statement that was prepared by name.
    Map<String, String> properties =
        new HashMap<>(Map.of("prepareThreshold", "0", WorkloadTables.PREFIX, prefix));
    url.options()
        .forEach((key, value) -> properties.put(DRIVER_NAMES.getOrDefault(key, key), value));
    List.of("host", "port", "dbname", "user", "passfile", DatabaseUrl.PASSWORD, DatabaseUrl.TARGET)
        .forEach(properties::remove);
    return properties;
  }

  /** Another route to the same tables. */
  public UrlRoute at(DatabaseUrl other) {
    return new UrlRoute(other, prefix(), System.getenv(), sockets);
  }

  /** With what the variables add. */
  public DatabaseUrl url() {
    return url;
  }

  public String prefix() {
    return properties.getOrDefault(WorkloadTables.PREFIX, "");
  }

  /** As the URL names it; a pooler may lead to one with another name. */
  public String database() {
    return url.options().getOrDefault("dbname", "");
  }

  private String user() {
    return url.options().getOrDefault("user", "");
  }

  /** Each host gets only its own line of the password file. */
  public String password(Endpoint host, String database) {
    return Optional.ofNullable(url.options().get(DatabaseUrl.PASSWORD))
        .or(() -> passwords.password(host, database, user()))
        .orElse("");
  }

  /** Those of the route's hosts. */
  public List<String> passwords() {
    return endpoints.stream().map(host -> password(host, database())).toList();
  }

  /** The same user at the nodes' own addresses, each of which has a budget. */
  public Login direct(String database) {
    Map<Endpoint, ConnectionBudget> budgets = new ConcurrentHashMap<>();
    return login(
        database, Map.of(), host -> budgets.computeIfAbsent(host, _ -> new ConnectionBudget()));
  }

  private Login login(
      String database, Map<String, String> more, Function<Endpoint, ConnectionBudget> budgets) {
    return new Login(
        database,
        user(),
        "",
        properties,
        (host, all, limit, attempt) -> {
          String password = password(host, database);
          all.putAll(more);
          all.setProperty("password", password);
          if (password.isEmpty()) {
            all.setProperty("authenticationPluginClassName", NoPassword.class.getName());
          }
          return budgets.apply(host).open(host, limit, attempt);
        });
  }

  /** For connections through the URL. */
  ConnectionBudget newBudget() {
    return budget(sockets);
  }

  private static ConnectionBudget budget(Optional<UnconnectedSockets> sockets) {
    return sockets.map(ConnectionBudget::new).orElseGet(ConnectionBudget::new);
  }

  HostList hosts(ConnectionBudget budget) {
    HostList.Target target =
        switch (url.options().getOrDefault(DatabaseUrl.TARGET, "any")) {
          case "any" -> HostList.Target.ANY;
          case "read-write", "primary" -> HostList.Target.PRIMARY;
          case "read-only", "standby" -> HostList.Target.ONLY_REPLICA;
          default -> HostList.Target.REPLICA;
        };
    return new HostList(
        endpoints,
        target,
        login(
            database(),
            sockets.map(own -> Map.of("socketFactory", own.getClass().getName())).orElse(Map.of()),
            _ -> budget),
        HostList::endsLibpqSearch);
  }

  /** The first column of the rows of these statements, on one new connection. */
  public List<String> column(Duration limit, String... statements) throws SQLException {
    try (Connection connection = hosts(ownQueries).open(limit)) {
      return SingleStatement.column(connection, List.of(statements), limit);
    }
  }

  @Override
  public String toString() {
    return String.join(",", url.hosts());
  }
}
