package dev.ordeal.live.probes;

import dev.ordeal.environment.running.Probes.AgentView;
import dev.ordeal.environment.running.Probes.FastFailoverView;
import dev.ordeal.evidence.Reach;
import dev.ordeal.live.network.HttpService;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Queries an agent's REST API at its container's own address. Every health check answers with the
 * body of {@code /patroni}, whatever its status, so that a request for it is not needed: each one
 * costs the agent a thread and a query.
 *
 * <p>An agent gets one pair of requests at a time. Patroni has five threads, and works on a request
 * even after its client has left; while no node holds the leader key, a replica opens a replication
 * connection for each. Repeated requests would keep it from answering the proxy.
 */
final class AgentProbe {
  private static final ObjectMapper JSON = JsonMapper.shared();

  /** The interval of the sensor after an event, so that other callers add no requests then. */
  private static final Duration RECENT = Duration.ofMillis(300);

  private record Answer(AgentView view, long atNs) {}

  private final HttpService api;
  private final Duration patience;
  private @Nullable FutureTask<Answer> latest;

  /**
   * @param patience how long requests stay open, even if their caller waits for less
   */
  AgentProbe(HttpService api, Duration patience) {
    this.api = api;
    this.patience = patience;
  }

  /** The answer to requests that are sent during this call. */
  AgentView view(Duration limit) {
    return view(limit, _ -> false);
  }

  /** As {@link #view}, but accepts the answer that another caller is awaiting or has just got. */
  AgentView recentView(Duration limit) {
    return view(
        limit,
        answer ->
            answer.view().reach() == Reach.ANSWERED
                && System.nanoTime() - answer.atNs() < RECENT.toNanos());
  }

  private AgentView view(Duration limit, Predicate<Answer> reusable) {
    long deadline = System.nanoTime() + limit.toNanos();
    FutureTask<Answer> earlier = latest();
    try {
      if (earlier != null) {
        Answer answer = earlier.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        if (reusable.test(answer)) {
          return answer.view();
        }
      }
      return after(earlier, limit).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS).view();
    } catch (ExecutionException | TimeoutException e) {
      return unanswered(ReachRules.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unanswered(Reach.FAILED);
    }
  }

  private synchronized @Nullable FutureTask<Answer> latest() {
    return latest;
  }

  /** Sends the next requests, unless another caller has done so. */
  private synchronized FutureTask<Answer> after(
      @Nullable FutureTask<Answer> earlier, Duration limit) {
    if (latest == null || latest.equals(earlier)) {
      Duration longer = limit.compareTo(patience) > 0 ? limit : patience;
      latest = new FutureTask<>(() -> new Answer(ask(longer), System.nanoTime()));
      ProbeThreads.start(latest);
    }
    return latest;
  }

  private AgentView ask(Duration limit) {
    var ended = new CountDownLatch(2);
    FutureTask<HttpService.Response> primary = request("/primary", limit, ended);
    FutureTask<HttpService.Response> replica = request("/replica", limit, ended);
    try {
      if (!ended.await(limit.toNanos(), TimeUnit.NANOSECONDS)) {
        return unanswered(Reach.SILENT);
      }
      HttpService.Response first = primary.get();
      HttpService.Response second = replica.get();
      return answered(second.body(), first.status(), second.status());
    } catch (ExecutionException e) {
      return unanswered(ReachRules.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unanswered(Reach.FAILED);
    }
  }

  private FutureTask<HttpService.Response> request(
      String path, Duration limit, CountDownLatch ended) {
    FutureTask<HttpService.Response> task = new FutureTask<>(() -> api.get(path, limit));
    ProbeThreads.start(() -> {
      task.run();
      ended.countDown();
    });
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
                          .map(JsonNode::asDouble))),
          status.path("failsafe_mode_is_active").asBoolean(false));
    } catch (JacksonException e) {
      return new AgentView(Reach.FAILED, Optional.of(primary), Optional.of(replica));
    }
  }

  static AgentView unanswered(Reach reach) {
    return new AgentView(reach, Optional.empty(), Optional.empty());
  }
}
