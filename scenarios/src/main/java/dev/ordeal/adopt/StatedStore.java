package dev.ordeal.adopt;

import dev.ordeal.environment.configuration.PatroniFile;
import dev.ordeal.environment.configuration.PatroniStore;
import dev.ordeal.environment.plan.StoreKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kind and the servers of a Compose project's configuration store, as far as its files tell
 * without starting it.
 *
 * @param servers without Consul agents that only a running copy can show to be servers
 */
record StatedStore(StoreKind kind, List<ComposeService> servers) {
  /**
   * The kind for which Patroni is configured, or else the first that has services. A project may
   * have a ZooKeeper for Kafka, or a Consul for service discovery.
   */
  static StatedStore of(List<ComposeService> services, List<ComposeService> nodes) {
    List<StoreKind> kinds = List.of(StoreKind.values());
    Optional<String> configured =
        nodes.stream()
            .flatMap(node ->
                node.patroniFile().flatMap(PatroniFile::store).or(node::storeOfVariables).stream())
            .findFirst()
            .flatMap(PatroniStore::kind);
    StoreKind kind =
        Stream.concat(
                kinds.stream().filter(each -> configured.equals(Optional.of(each.product()))),
                kinds.stream().filter(each -> !ofKind(services, each).isEmpty()))
            .findFirst()
            .orElse(StoreKind.DEFAULT);
    return new StatedStore(
        kind,
        ofKind(services, kind).stream()
            .filter(service -> kind != StoreKind.CONSUL || isConsulServer(service))
            .toList());
  }

  private static List<ComposeService> ofKind(List<ComposeService> services, StoreKind kind) {
    return services.stream()
        .filter(service -> ServiceKind.of(service).equals(Optional.of(ServiceKind.of(kind))))
        .toList();
  }

  /** Without options its image runs a single server for development. */
  private static boolean isConsulServer(ComposeService service) {
    return ServiceKind.consulOptions(service)
        .map(words -> words.stream().anyMatch(word -> word.matches("--?(server|dev)(=true)?")))
        .orElseGet(() -> service.variable("CONSUL_AGENT_MODE").filter("client"::equals).isEmpty());
  }
}
