package dev.ordeal.environment.running;

import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Turns operations into requests to Patroni's REST API, which each world sends in its own way. */
public abstract class AgentOperations implements Operations {
  private static final int UNAVAILABLE = 503;

  /** A request to the agent of {@code node}. */
  protected record Request(String method, NodeName node, String path, String body) {
    public Request {}
  }

  /** Sends the request and waits at most {@code limit} for the response. */
  protected abstract Answer send(Request request, Duration limit);

  /** Replaces an agent, which the REST API does not offer. */
  protected abstract Answer replace(Operation.ReplaceAgent replacement, Duration limit);

  /** The node that holds the leader key, if one is known to. */
  protected abstract Optional<NodeName> leader(Duration limit);

  /** The nodes that run an agent. */
  protected abstract List<NodeName> nodes();

  /** The member name that the agent of {@code node} uses. */
  protected abstract String agentName(NodeName node);

  @Override
  public final Answer perform(Operation operation, Duration limit) {
    return perform(operation, Optional.empty(), limit);
  }

  /**
   * @param time when a switchover or restart is due; empty for now
   */
  private Answer perform(Operation operation, Optional<String> time, Duration limit) {
    return switch (operation) {
      case Operation.Scheduled(Operation later, Instant at) ->
          perform(later, Optional.of(at.toString()), limit);
      case Operation.Switchover(NodeName from, Optional<NodeName> to) -> {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("leader", agentName(from));
        to.ifPresent(candidate -> body.put("candidate", agentName(candidate)));
        time.ifPresent(at -> body.put("scheduled_at", at));
        yield post(from, "/switchover", body, limit);
      }
      case Operation.Failover(NodeName to) ->
          post(to, "/failover", Map.of("candidate", agentName(to)), limit);
      case Operation.RestartServer(NodeName node) ->
          post(
              node,
              "/restart",
              time.map(at -> Map.<String, Object>of("schedule", at)).orElse(Map.of()),
              limit);
      case Operation.Reinitialize(NodeName node) ->
          post(node, "/reinitialize", Map.of("force", true), limit);
      case Operation.Reconfigure(var configuration) -> reconfigure(configuration, limit);
      case Operation.Maintenance(boolean on) ->
          reconfigure(Map.of("pause", on ? "true" : "null"), limit);
      case Operation.RollingRestart _, Operation.UpdateNode _ ->
          new Answer.OfCommand(
              false, "the agents have no request for `" + operation.yamlName() + "`");
      case Operation.ReplaceAgent replacement -> replace(replacement, limit);
    };
  }

  private Answer post(NodeName node, String path, Map<String, Object> body, Duration limit) {
    return send(
        new Request("POST", node, path, JsonMapper.shared().writeValueAsString(body)), limit);
  }

  private Answer reconfigure(Map<String, String> configuration, Duration limit) {
    try {
      return patchConfiguration(nested(configuration), limit);
    } catch (JacksonException e) {
      return new Answer.None(
          "a value of the configuration is not valid JSON: " + e.getOriginalMessage());
    }
  }

  /**
   * Any agent can do it, so one that does not respond or lacks the store is passed over. The
   * leader's goes first.
   */
  private Answer patchConfiguration(String body, Duration limit) {
    Iterator<NodeName> agents =
        Stream.concat(leader(limit).filter(nodes()::contains).stream(), nodes().stream())
            .distinct()
            .iterator();
    Answer answer;
    do {
      answer = send(new Request("PATCH", agents.next(), "/config", body), limit);
    } while ((answer instanceof Answer.None
            || (answer instanceof Answer.Http(int status, _) && status == UNAVAILABLE))
        && agents.hasNext());
    return answer;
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
}
