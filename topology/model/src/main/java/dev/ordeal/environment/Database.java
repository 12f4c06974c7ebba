package dev.ordeal.environment;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The connection settings that a user's application gets, which lead through the same links as
 * Ordeal's clients.
 *
 * @param writeHosts {@code address:port}, in order of preference
 * @param readHosts empty if the route has no port for reads
 * @param asksForRole whether clients have to find the primary or a replica among the hosts
 */
public record Database(
    List<String> writeHosts,
    List<String> readHosts,
    boolean asksForRole,
    String name,
    String user,
    String password) {
  public Database {
    writeHosts = List.copyOf(writeHosts);
    readHosts = List.copyOf(readHosts);
  }

  /** The JDBC URL for writes, without the login. */
  public String jdbcUrl() {
    return "jdbc:postgresql://"
        + location(writeHosts)
        + (asksForRole ? "?targetServerType=primary" : "");
  }

  /** The JDBC URL for reads from replicas; that for writes if there is no other. */
  public String jdbcUrlForReads() {
    return readHosts.isEmpty()
        ? jdbcUrl()
        : "jdbc:postgresql://"
            + location(readHosts)
            + (asksForRole ? "?targetServerType=preferSecondary" : "");
  }

  /** The URL for writes as libpq takes it, without the password. */
  public String libpqUrl() {
    return "postgresql://"
        + encoded(user)
        + "@"
        + location(writeHosts)
        + (asksForRole ? "?target_session_attrs=read-write" : "");
  }

  private String location(List<String> hosts) {
    return String.join(",", hosts) + "/" + encoded(name);
  }

  private static String encoded(String part) {
    return URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20");
  }

  @Override
  public String toString() {
    return libpqUrl();
  }
}
