package dev.ordeal.containers.operations;

import dev.ordeal.containers.addresses.Addresses;
import dev.ordeal.containers.faults.AgentReplacing;
import dev.ordeal.containers.probes.HttpService;
import dev.ordeal.environment.FaultUnavailable;
import dev.ordeal.environment.Operation;
import dev.ordeal.environment.Operations;
import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Operations through Patroni's REST API with Basic authentication, at the containers' addresses.
 */
public final class RestOperations implements Operations, AutoCloseable {
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final World world;
  private final EnvironmentPlan plan;
  private final Addresses addresses;
  private final Supplier<Optional<NodeName>> leader;
  private final AgentReplacing agentReplacing;
  private final Function<NodeName, String> agentName;
  private final Optional<String> authorization;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(2))
          .build();

  private record Request(String method, NodeName node, String path, String body) {}

  /**
   * @param leader the holder of the leader key, which gets the requests that any agent can answer
   * @param agentReplacing replaces an agent by another, which the REST API does not offer
   * @param agentName the name by which the agent of a node calls itself
   * @param login of the REST API; empty if changes need none
   */
  public RestOperations(
      World world,
      EnvironmentPlan plan,
      Addresses addresses,
      Supplier<Optional<NodeName>> leader,
      AgentReplacing agentReplacing,
      Function<NodeName, String> agentName,
      Optional<ApiLogin> login) {
    this.world = world;
    this.agentReplacing = agentReplacing;
    this.plan = plan;
    this.addresses = addresses;
    this.leader = leader;
    this.agentName = agentName;
    this.authorization = login.map(RestOperations::basic);
  }

  private static String basic(ApiLogin login) {
    byte[] credentials = (login.user() + ":" + login.password()).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(credentials);
  }

  @Override
  public Answer perform(Operation operation, Duration limit) {
    return switch (operation) {
      case Operation.Switchover(NodeName from, Optional<NodeName> to) ->
          send(new Request("POST", from, "/switchover", switchover(from, to)), limit);
      case Operation.Failover(NodeName candidate) ->
          send(
              new Request(
                  "POST",
                  candidate,
                  "/failover",
                  json(Map.of("candidate", agentName.apply(candidate)))),
              limit);
      case Operation.Reconfigure(var configuration) -> reconfigure(configuration, limit);
      case Operation.RestartServer(NodeName node) ->
          send(new Request("POST", node, "/restart", "{}"), limit);
      case Operation.Reinitialize(NodeName node) ->
          send(new Request("POST", node, "/reinitialize", json(Map.of("force", true))), limit);
      case Operation.ReplaceAgent replacement -> replace(replacement, limit);
      case Operation.Maintenance(boolean on) ->
          send(
              new Request(
                  "PATCH", anyAgent(), "/config", on ? "{\"pause\":true}" : "{\"pause\":null}"),
              limit);
    };
  }

  /** Replaces the agent and waits until the new one answers. */
  private Answer replace(Operation.ReplaceAgent replacement, Duration limit) {
    Moment deadline = world.monotonic().plus(limit);
    try {
      agentReplacing.replace(replacement.node(), replacement.by());
    } catch (IOException | FaultUnavailable e) {
      return new Answer(0, String.valueOf(e.getMessage()));
    }
    while (true) {
      Answer answer = send(new Request("GET", replacement.node(), "/liveness", ""), PROBE_LIMIT);
      if (answer.accepted() || world.monotonic().isAfter(deadline)) {
        return answer;
      }
      world.sleep(POLL_INTERVAL);
    }
  }

  /** Whether {@code node} reports maintenance mode; empty when it does not answer. */
  public Optional<Boolean> isPaused(NodeName node, Duration limit) {
    Answer answer = send(new Request("GET", node, "/patroni", ""), limit);
    return answer.status() == 0
        ? Optional.empty()
        : Optional.of(JsonMapper.shared().readTree(answer.text()).path("pause").asBoolean(false));
  }

  private Answer reconfigure(Map<String, String> configuration, Duration limit) {
    try {
      return send(new Request("PATCH", anyAgent(), "/config", nested(configuration)), limit);
    } catch (JacksonException e) {
      return new Answer(
          0, "a value of the configuration is not valid JSON: " + e.getOriginalMessage());
    }
  }

  /** Dotted names become nested objects: {@code postgresql.parameters.work_mem}. */
  static String nested(Map<String, String> configuration) {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    configuration.forEach((name, value) -> {
      List<String> path = List.of(name.split("\\.", -1));
      ObjectNode parent = root;
      for (String step : path.subList(0, path.size() - 1)) {
        parent = parent.withObjectProperty(step);
      }
      JsonNode json = JsonMapper.shared().readTree(value);
      parent.set(path.getLast(), json);
    });
    return root.toString();
  }

  private String switchover(NodeName from, Optional<NodeName> to) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("leader", agentName.apply(from));
    to.ifPresent(candidate -> body.put("candidate", agentName.apply(candidate)));
    return json(body);
  }

  private static String json(Map<String, Object> body) {
    return JsonMapper.shared().writeValueAsString(body);
  }

  /** The leader, which certainly has an agent; the first node when there is no leader. */
  private NodeName anyAgent() {
    return leader.get().orElse(plan.nodes().getFirst());
  }

  private Answer send(Request request, Duration limit) {
    Optional<HttpService> api =
        Optional.of(request.node())
            .filter(plan.nodes()::contains)
            .flatMap(node -> HttpService.of(plan, addresses, node, ServicePorts.REST));
    if (api.isEmpty()) {
      return new Answer(0, request.node() + " has no REST API to which the request could be sent");
    }
    HttpRequest.Builder httpRequest =
        HttpRequest.newBuilder(api.get().uri(request.path()))
            .timeout(limit)
            .header("Content-Type", "application/json")
            .method(request.method(), HttpRequest.BodyPublishers.ofString(request.body()));
    authorization.ifPresent(value -> httpRequest.header("Authorization", value));
    try {
      HttpResponse<String> answer =
          http.send(httpRequest.build(), HttpResponse.BodyHandlers.ofString());
      return new Answer(answer.statusCode(), answer.body());
    } catch (IOException e) {
      return new Answer(0, "no response from the REST API of " + request.node() + ": " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer(0, "interrupted while waiting for the REST API of " + request.node());
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
