package dev.ordeal.live.probes;

import dev.ordeal.environment.running.Probes.AgentView;
import dev.ordeal.environment.running.Probes.FastFailoverView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.live.network.HttpService;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Queries an agent's REST API at its container's own address. Every health check answers with the
 * body of {@code /patroni}, whatever its status, so that a request for it is not needed: each one
 * costs the agent a thread and a query.
 */
final class AgentProbe {
  private static final ObjectMapper JSON = JsonMapper.shared();

  private final HttpService api;

  AgentProbe(HttpService api) {
    this.api = api;
  }

  AgentView view(Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    FutureTask<HttpService.Response> primary = request("/primary", limit);
    FutureTask<HttpService.Response> replica = request("/replica", limit);
    try {
      HttpService.Response first = primary.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      HttpService.Response second = replica.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      return answered(second.body(), first.status(), second.status());
    } catch (ExecutionException | TimeoutException e) {
      return unanswered(ReachRules.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unanswered(Reach.FAILED);
    } finally {
      // Interrupting a virtual thread ends its socket call at once.
      primary.cancel(true);
      replica.cancel(true);
    }
  }

  private FutureTask<HttpService.Response> request(String path, Duration limit) {
    FutureTask<HttpService.Response> task = new FutureTask<>(() -> api.get(path, limit));
    Thread.ofVirtual().name("GET " + api.endpoint() + path).start(task);
    return task;
  }

  static AgentView answered(String body, int primary, int replica) {
    try {
      JsonNode status = JSON.readTree(body);
      return new AgentView(
          Reach.ANSWERED,
          Optional.of(primary),
          Optional.of(replica),
          Optional.ofNullable(status.get("state")).map(JsonNode::asString),
          Optional.ofNullable(status.get("role")).map(JsonNode::asString),
          Optional.ofNullable(status.get("timeline"))
              .filter(JsonNode::isNumber)
              .map(JsonNode::asInt),
          Optional.ofNullable(status.get("fast_failover"))
              .flatMap(feature ->
                  FastFailoverView.of(
                      feature.path("available").isBoolean()
                          && feature.path("available").asBoolean(),
                      Optional.ofNullable(feature.get("reason"))
                          .filter(JsonNode::isString)
                          .map(JsonNode::asString),
                      Optional.ofNullable(feature.get("timeout"))
                          .filter(JsonNode::isNumber)
                          .map(JsonNode::asDouble))));
    } catch (JacksonException e) {
      return new AgentView(Reach.FAILED, Optional.of(primary), Optional.of(replica));
    }
  }

  static AgentView unanswered(Reach reach) {
    return new AgentView(reach, Optional.empty(), Optional.empty());
  }
}
