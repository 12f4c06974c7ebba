package dev.ordeal.environment.configuration;

import com.google.common.net.HostAndPort;
import java.util.Optional;

/** The host and port of an address in a user's configuration. */
public final class WrittenAddress {
  private WrittenAddress() {}

  /** Of {@code host}, {@code host:port} or a URL; empty if it is none of these. */
  public static Optional<HostAndPort> parse(String address) {
    // java.net.URI finds no host in a name with an underscore, which Compose allows.
    String authority = address.replaceFirst("(?s)^(?:\\w+://)?(?:.*@)?([^/?]*).*", "$1");
    try {
      return Optional.of(HostAndPort.fromString(authority));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }
}
