package dev.ordeal.live.probes;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The names by which the agents call themselves in the store, in REST requests, and in most proxy
 * configurations. Ordeal names its own agents after their nodes; those of a Compose project may
 * have any name, which their REST API reports.
 */
public final class AgentNames {
  private static final Duration CALL_LIMIT = Duration.ofSeconds(1);

  private final EnvironmentPlan plan;
  private final Addresses addresses;
  private final Map<NodeName, String> known = new ConcurrentHashMap<>();

  public AgentNames(EnvironmentPlan plan, Addresses addresses) {
    this.plan = plan;
    this.addresses = addresses;
    if (plan.offers(Capability.KNOWN_NAMES)) {
      plan.nodes().forEach(node -> known.put(node, node.value()));
    }
  }

  /** The name of the node's agent; the node's own name until the agent has reported another. */
  public String of(NodeName node) {
    if (!known.containsKey(node)) {
      query(node, "name").ifPresent(name -> known.put(node, name));
    }
    return known.getOrDefault(node, node.value());
  }

  /** The node whose agent is called {@code name}. */
  Optional<NodeName> node(String name) {
    return plan.nodes().stream().filter(node -> of(node).equals(name)).findFirst();
  }

  /** As {@link #node}, but keeps the name of an agent that belongs to no known node. */
  NodeName nodeOrName(String name) {
    return node(name).orElseGet(() -> new NodeName(NodeName.isValid(name) ? name : "unknown"));
  }

  /** The version of a node's agent, if it reports one. */
  public Optional<String> version(NodeName node) {
    return query(node, "version");
  }

  private Optional<String> query(NodeName node, String field) {
    Optional<HttpService> api = HttpService.of(plan, addresses, node, ServicePorts.REST);
    if (api.isEmpty()) {
      return Optional.empty();
    }
    try {
      JsonNode status = JsonMapper.shared().readTree(api.get().get("/patroni", CALL_LIMIT).body());
      return Optional.of(status.path("patroni").path(field).asString(""))
          .filter(text -> !text.isEmpty());
    } catch (IOException | JacksonException | IllegalArgumentException e) {
      // The next call queries it again.
      return Optional.empty();
    }
  }
}
