package dev.ordeal.agent.configuration.values;

import dev.ordeal.agent.policy.model.HostPort;
import java.util.Optional;

/**
 * The address of a service.
 *
 * @param host a name or an address; an IPv6 address without brackets
 * @param port from 1 to 65535
 */
public record HostAndPort(String host, int port) {
  public HostAndPort {
    if (host.isEmpty() || port < 1 || port > 65535) {
      throw new IllegalArgumentException("invalid host and port: '" + host + "', " + port);
    }
  }

  /**
   * {@code host:port}, {@code [::1]:port}, or a host alone.
   *
   * @param port the default
   */
  public static Optional<HostAndPort> parse(String text, int port) {
    return ListenAddress.parse(text, port)
        .filter(listen -> listen.hosts().size() == 1)
        .map(listen -> new HostAndPort(listen.hosts().getFirst(), listen.port()));
  }

  /** As in a URL: {@code host:port}, an IPv6 address in brackets. */
  @Override
  public String toString() {
    return HostPort.authority(host, port);
  }
}
