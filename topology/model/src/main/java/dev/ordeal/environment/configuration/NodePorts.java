package dev.ordeal.environment.configuration;

import com.google.common.net.HostAndPort;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where a node can be reached, according to its {@code patroni.yml}. A list of ports begins with
 * the one that the node announces, and is empty if the file does not settle them.
 *
 * @param pooler the port of {@code proxy_address}
 */
record NodePorts(
    Optional<String> name,
    List<String> hosts,
    List<Integer> postgresql,
    List<Integer> restApi,
    Optional<Integer> pooler,
    boolean apiHasTls) {
  private static final Pattern PORT = Pattern.compile(".*:(\\d{1,5})");
  private static final Pattern ANY_HOST = Pattern.compile("(0\\.0\\.0\\.0|\\*|\\[?::]?|):\\d+");

  static NodePorts of(PatroniFile file) {
    return new NodePorts(
        text(file, "name"),
        Stream.of("postgresql", "restapi")
            .flatMap(section -> addresses(file, section))
            .flatMap(address -> WrittenAddress.parse(address).stream())
            .map(HostAndPort::getHost)
            .toList(),
        ports(file, "postgresql"),
        ports(file, "restapi"),
        text(file, "postgresql.proxy_address").flatMap(NodePorts::port),
        text(file, "restapi.certfile").isPresent());
  }

  /** A node that listens on every address must announce one, if need be by a variable. */
  private static List<Integer> ports(PatroniFile file, String section) {
    List<String> addresses = addresses(file, section).toList();
    List<Integer> ports = addresses.stream().flatMap(address -> port(address).stream()).toList();
    return ports.size() < addresses.size()
            || addresses.stream().allMatch(ANY_HOST.asMatchPredicate())
        ? List.of()
        : ports;
  }

  private static Stream<String> addresses(PatroniFile file, String section) {
    return Stream.of(".connect_address", ".listen")
        .flatMap(key -> text(file, section + key).stream());
  }

  private static Optional<Integer> port(String address) {
    return Optional.of(PORT.matcher(address))
        .filter(Matcher::matches)
        .map(found -> Integer.valueOf(found.group(1)));
  }

  private static Optional<String> text(PatroniFile file, String path) {
    return PatroniYaml.text(file.root(), path).filter(text -> !text.isEmpty());
  }
}
