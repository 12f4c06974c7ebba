package dev.ordeal.adopt;

import com.google.common.net.HostAndPort;
import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.WrittenAddress;
import dev.ordeal.yaml.Problems;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks a Compose project for {@code adopt}, and rejects it only if its files leave no doubt that
 * it cannot be tested.
 */
record ProjectRules(List<ComposeService> services, ComposePlaces places, Problems problems) {
  private static final String PROFILE = "use --profile if that belongs to a Compose profile";

  void checkNodeCount() {
    List<ComposeService> possible =
        services.stream()
            .filter(
                service -> ServiceKind.of(service).map(ServiceKind.NODES::contains).orElse(true))
            .toList();
    if (possible.isEmpty()) {
      problems.add(
          places.of("services"),
          "no service runs PostgreSQL",
          "use --profile if the nodes belong to a Compose profile");
    } else if (possible.size() == 1) {
      String only = possible.getFirst().name();
      problems.add(
          places.of("services", only),
          "`" + only + "` is the only service that can run PostgreSQL, so no failover is possible",
          "add a replica, or " + PROFILE);
    }
  }

  void checkNetworks() {
    for (ComposeService service : services) {
      String mode = service.json().path("network_mode").asString("");
      if (mode.matches("host|none")
          && ServiceKind.of(service).filter(ServiceKind.NODES::contains).isPresent()) {
        problems.add(
            places.of("services", service.name(), "network_mode"),
            "`network_mode: %s` of `%s` is not supported: a node needs an address of its own"
                .formatted(mode, service.name()),
            "connect the service to a network of the project instead");
      }
    }
  }

  void checkStore(ComposeService patroni) {
    List<String> hosts =
        patroni
            .patroniFile()
            .flatMap(PatroniFile::store)
            .filter(store -> store.kind().isPresent() && patroni.storeOfVariables().isEmpty())
            .filter(store -> !store.addressKey().equals(Optional.of("srv")))
            .stream()
            .flatMap(store -> store.addresses().stream())
            .map(address -> WrittenAddress.parse(address).map(HostAndPort::getHost).orElse(address))
            .toList();
    if (!hosts.isEmpty() && hosts.stream().allMatch(this::isOutside)) {
      String node = patroni.name();
      problems.add(
          places.of("services", node),
          "the store of `%s` (%s) is not a service of the project, and a copy cannot reach other hosts"
              .formatted(node, String.join(", ", hosts)),
          "add the store's Compose file as a further FILE, or " + PROFILE);
    }
  }

  /** Compose also resolves longer names, such as {@code project-store-1}. */
  private boolean isOutside(String host) {
    String name = host.toLowerCase(Locale.ROOT);
    // An address or a placeholder may stand for any service.
    return name.matches("[a-z][a-z0-9._-]*")
        && !name.equals("localhost")
        && services.stream()
            .flatMap(ComposeService::hostNames)
            .noneMatch(known -> name.contains(known.toLowerCase(Locale.ROOT)));
  }
}
