package dev.ordeal.agent.policy.model;

import com.google.common.net.HostAndPort;
import java.net.URL;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Host and port of a URL such as {@code postgres://10.0.0.2:5432/postgres}. {@link java.net.URI}
 * has no host for a name with an underscore, keeps the brackets of an IPv6 address, and rejects a
 * database name with a blank.
 *
 * @param host an IPv6 address has no brackets
 */
public record HostPort(String host, Optional<Integer> port) {
  private static final Pattern URL = Pattern.compile("[a-z]+://(?:[^/]*@)?([^/?,]+).*");

  /** Empty if {@code url} has no valid address; of several hosts, the first. */
  public static Optional<HostPort> of(String url) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      HostAndPort address = HostAndPort.fromString(parts.group(1));
      Optional<Integer> port =
          address.hasPort() ? Optional.of(address.getPort()) : Optional.empty();
      return Optional.of(new HostPort(address.getHost(), port))
          .filter(found -> !found.host().isEmpty());
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /** As in a URL, with an IPv6 address in brackets. */
  public static String authority(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
