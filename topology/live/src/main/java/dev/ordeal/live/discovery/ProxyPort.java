package dev.ordeal.live.discovery;

import java.util.Optional;

/**
 * A way through a proxy or pooler.
 *
 * @param database the name that clients must ask for; empty for any
 */
record ProxyPort(String service, int port, Optional<String> database) {
  @Override
  public String toString() {
    return "port %d of `%s`".formatted(port, service)
        + database.map(name -> " (database " + name + ")").orElse("");
  }
}
