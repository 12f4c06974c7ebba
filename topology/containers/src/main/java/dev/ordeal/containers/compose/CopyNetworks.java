package dev.ordeal.containers.compose;

import dev.ordeal.containers.addresses.Ipv4Range;
import dev.ordeal.containers.engine.ContainerEngine;
import dev.ordeal.containers.engine.OwnNetwork;
import dev.ordeal.environment.EnvironmentFailed;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.logging.Logger;
import tools.jackson.databind.JsonNode;

/** The internal networks of a copy, one for each network that a service of the project joins. */
final class CopyNetworks {
  private static final Logger LOG = Logger.getLogger(CopyNetworks.class.getName());

  private final ContainerEngine engine;
  private final String id;
  private final SortedMap<String, OwnNetwork> networks = new TreeMap<>();

  CopyNetworks(ContainerEngine engine, String id) {
    this.engine = engine;
    this.id = id;
  }

  /** The engine's name of a network of the file in the copy {@code id}. */
  static String name(String id, String network) {
    return id + "-" + network;
  }

  /** Creates them, and returns their ranges by their names in the file. */
  SortedMap<String, Ipv4Range> create(JsonNode model) {
    // Those with a subnet first, before another takes it.
    model
        .path("services")
        .valueStream()
        .flatMap(service -> CopyAddresses.networksOf(service).stream())
        .distinct()
        .sorted(Comparator.comparing(each -> CopyRequirements.subnet(model, each).isEmpty()))
        .forEach(network -> networks.put(network, create(model, network)));
    SortedMap<String, Ipv4Range> ranges = new TreeMap<>();
    networks.forEach((name, network) -> ranges.put(name, network.range()));
    return ranges;
  }

  /** The file's subnet may be in other files too, such as {@code pg_hba.conf}. */
  private OwnNetwork create(JsonNode model, String network) {
    Map<String, String> labels = ContainerEngine.labels(id);
    String subnet = CopyRequirements.subnet(model, network);
    if (!subnet.isEmpty()) {
      try {
        return OwnNetwork.createInternal(
            engine, name(id, network), labels, Ipv4Range.parse(subnet));
      } catch (EnvironmentFailed e) {
        if (CopyRequirements.hasFixedAddresses(model, network)) {
          throw new EnvironmentFailed("network '%s': %s".formatted(network, e.getMessage()), e);
        }
        LOG.warning(
            "network `%s` has another subnet in the copy, because %s is in use; stop your project if its configuration names that subnet"
                .formatted(network, subnet));
      }
    }
    return OwnNetwork.createInEnginePool(engine, name(id, network), labels);
  }

  Collection<OwnNetwork> all() {
    return List.copyOf(networks.values());
  }
}
