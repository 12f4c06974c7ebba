package dev.ordeal.live.discovery;

import java.util.Optional;

/**
 * A port of a proxy or pooler in a Compose project, with the database that clients must ask for
 * there.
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
