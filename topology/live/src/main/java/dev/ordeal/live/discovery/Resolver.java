package dev.ordeal.live.discovery;

import dev.ordeal.environment.configuration.WrittenAddress;
import dev.ordeal.live.inspection.RunningService;
import java.util.List;
import java.util.Map;

/**
 * Finds the services behind the host names in the configuration of {@code service}.
 *
 * @param known the addresses by name that earlier looks at the service have found
 */
record Resolver(RunningService service, AddressBook book, Map<String, List<String>> known) {
  /** For {@code host}, {@code host:port} or a URL. */
  List<TargetPort> targets(String address) {
    return WrittenAddress.parse(address)
        .map(parts -> targets(parts.getHost(), parts.getPortOrDefault(TargetPort.UNKNOWN)))
        .orElse(List.of());
  }

  /** None if {@code host} is no service of the project. */
  List<TargetPort> targets(String host, int port) {
    if (book.isOmitted(host)) {
      return List.of(new TargetPort(host, port));
    }
    return addresses(host).stream()
        .flatMap(address -> book.service(address, service.name()).stream())
        .distinct()
        .map(name -> new TargetPort(name, port))
        .toList();
  }

  /** Whether {@code host} is a virtual address, or a name that no service has now. */
  boolean isFloating(String host) {
    return !book.isOmitted(host)
        && (addresses(host).isEmpty() || addresses(host).stream().anyMatch(book::isVirtual));
  }

  /** No host, or a path, stands for a Unix socket. */
  private List<String> addresses(String host) {
    if (host.isEmpty() || host.startsWith("/") || host.startsWith("@")) {
      return List.of("127.0.0.1");
    }
    if (known.getOrDefault(host, List.of()).isEmpty()) {
      known.put(host, service.resolve(host));
    }
    return known.getOrDefault(host, List.of());
  }
}
