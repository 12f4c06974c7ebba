package dev.ordeal.environment.configuration;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address of a {@code bind} or {@code server} line.
 *
 * @param host a name or IP address; empty or {@code *} for all addresses; the path of a socket
 * @param port the first of a range; empty for a socket, and for a server that is reached on the
 *     port to which the client connected
 */
public record HaproxyAddress(String host, Optional<Integer> port) {
  private static final Pattern TCP =
      Pattern.compile("(?:(?:stream\\+)?(?:ipv[46]|ip|tcp[46]?)@)?([^@/]*):(\\d{1,5})(?:-\\d+)?");

  /** Reads one address, such as {@code *:5000}, {@code ipv4@db1:5432} or {@code [::1]:5432}. */
  public static HaproxyAddress of(String text) {
    Matcher tcp = TCP.matcher(text);
    return tcp.matches()
        ? new HaproxyAddress(
            tcp.group(1).replaceAll("[\\[\\]]", ""), Optional.of(Integer.parseInt(tcp.group(2))))
        : new HaproxyAddress(
            text.replaceFirst("^.*@", "").replaceFirst(":$", ""), Optional.empty());
  }
}
