package dev.ordeal.containers.compose;

import dev.ordeal.environment.compose.Dependencies;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The names of the containers of a Compose copy, and of the services that Ordeal adds to it. */
final class CopyNames {
  private final String id;
  private final JsonNode original;
  private final Dependencies dependencies;

  /** By their services. */
  private final Map<String, NodeName> members = new TreeMap<>();

  /**
   * @param id the name of the copy
   * @param allowed what the allow-list leaves of the project
   */
  CopyNames(String id, ComposePlan compose, JsonNode allowed) {
    this.id = id;
    this.original = allowed;
    this.dependencies = new Dependencies(allowed);
    compose.members().forEach((name, member) -> members.put(member.service(), new NodeName(name)));
  }

  /** The name of a member's container. */
  static String container(String id, NodeName member) {
    return id + "-" + member;
  }

  /** The name of the container of one of the user's services. */
  String containerOf(String service) {
    return id + "-" + suffix(service);
  }

  /** The member that runs in the network namespace of a service. */
  Optional<NodeName> memberIn(String service) {
    return members.entrySet().stream()
        .filter(member -> dependencies.networkOf(member.getKey()).equals(service))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** The helper that owns the network namespace of a service. */
  String network(String service) {
    return memberIn(service)
        .map(member -> "ordeal-network-" + member)
        .orElse("ordeal-side-network-" + service);
  }

  String networkSuffix(String service) {
    return memberIn(service).map(member -> member + "-network").orElse("side-network-" + service);
  }

  /** The services with a network namespace of their own. */
  List<String> connected() {
    return original.path("services").propertyNames().stream()
        .filter(service -> !original.path("services").path(service).has("network_mode"))
        .toList();
  }

  /** The names of the containers that own the network namespaces of the user's services. */
  List<String> networkOwners() {
    return connected().stream().map(this::networkOwner).toList();
  }

  /** The name of the container that owns the network namespace of a service. */
  String networkOwner(String service) {
    return id + "-" + networkSuffix(dependencies.networkOf(service));
  }

  /** The service that shares the process namespace of a node. */
  static String processes(NodeName node) {
    return "ordeal-processes-" + node;
  }

  /** The name of a service's container without the prefix of the copy. */
  String suffix(String service) {
    NodeName member = members.get(service);
    if (member != null) {
      return member.value();
    }
    boolean taken =
        service.equals("toxiproxy")
            || members.values().stream().anyMatch(each -> each.value().equals(service));
    return taken ? "side-" + service : service;
  }
}
