package dev.ordeal.environment.plan;

import java.util.Map;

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
}
