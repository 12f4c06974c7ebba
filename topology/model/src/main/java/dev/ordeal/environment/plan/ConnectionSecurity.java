package dev.ordeal.environment.plan;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** How connections to and between the members of an environment are protected. */
public sealed interface ConnectionSecurity {
  /** No encryption. */
  ConnectionSecurity NONE = new None();

  /** The URL, without a path, of the HTTP or gRPC service at {@code host:port}. */
  String url(String hostAndPort);

  /** The settings of PostgreSQL's JDBC driver for every connection. */
  Map<String, String> jdbcProperties();

  /** See {@link #NONE}. */
  record None() implements ConnectionSecurity {
    @Override
    public String url(String hostAndPort) {
      return "http://" + hostAndPort;
    }

    @Override
    public Map<String, String> jdbcProperties() {
      return Map.of("sslmode", "disable");
    }
  }

  /**
   * TLS on every connection, with certificates that are generated for the environment.
   *
   * @param clientCertificates whether the store and the REST API require them
   * @param accessControl whether a store account is limited to the keys of its cluster
   * @param tokenLifetime of the tokens that the store issues after a login, if it does
   */
  record Tls(boolean clientCertificates, boolean accessControl, Duration tokenLifetime)
      implements ConnectionSecurity {
    static final Tls USUAL = new Tls(true, true, Duration.ofMinutes(5));

    @Override
    public String url(String hostAndPort) {
      return "https://" + hostAndPort;
    }

    /** Servers are not verified: clients reach them at the addresses of links. */
    @Override
    public Map<String, String> jdbcProperties() {
      Map<String, String> properties = new TreeMap<>();
      properties.put("sslmode", "require");
      properties.put("sslfactory", "org.postgresql.ssl.NonValidatingFactory");
      return properties;
    }
  }

  /** Empty without encryption. */
  default Optional<Tls> tls() {
    return this instanceof Tls tls ? Optional.of(tls) : Optional.empty();
  }
}
