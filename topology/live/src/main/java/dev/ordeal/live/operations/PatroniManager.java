package dev.ordeal.live.operations;

import dev.ordeal.environment.ServicePorts;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.ComposePlan.ApiLogin;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.AgentOperations;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.live.network.Addresses;
import dev.ordeal.live.network.Credentials;
import dev.ordeal.live.network.HttpService;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Operations through Patroni's REST API with Basic authentication, at the nodes' own addresses. */
public final class PatroniManager extends AgentOperations implements HaManager, AutoCloseable {
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final World world;
  private final EnvironmentPlan plan;
  private final Addresses addresses;
  private final Supplier<Optional<NodeName>> leader;
  private final Replacement agentReplacing;
  private final Function<NodeName, String> agentName;
  private final Optional<String> authorization;

  /** By the TLS settings of the agents, which may differ. */
  private final Map<Optional<SSLContext>, HttpClient> clients = new ConcurrentHashMap<>();

  /**
   * @param leader the holder of the leader key, which gets the requests that any agent can answer
   * @param agentReplacing replaces an agent by another, which the REST API does not offer
   * @param agentName the name by which the agent of a node calls itself
   * @param login of the REST API; empty if changes need none
   */
  public PatroniManager(
      World world,
      EnvironmentPlan plan,
      Addresses addresses,
      Supplier<Optional<NodeName>> leader,
      Replacement agentReplacing,
      Function<NodeName, String> agentName,
      Optional<ApiLogin> login) {
    this.world = world;
    this.agentReplacing = agentReplacing;
    this.plan = plan;
    this.addresses = addresses;
    this.leader = leader;
    this.agentName = agentName;
    this.authorization = login.map(each -> new Credentials(each.user(), each.password()).basic());
  }

  /** Replaces an agent on its machine. */
  public interface Replacement {
    /** For nodes that are not Ordeal's. */
    Replacement NONE =
        new Replacement() {
          @Override
          public boolean isMaintenanceConfigured() {
            return false;
          }

          @Override
          public void replace(NodeName node, AgentPlan.Kind by) throws FaultUnavailable {
            throw new FaultUnavailable("the agent of " + node + " cannot be replaced");
          }
        };

    boolean isMaintenanceConfigured() throws FaultUnavailable;

    void replace(NodeName node, AgentPlan.Kind by) throws IOException, FaultUnavailable;
  }

  /** Whether {@code text} is a JSON object with {@code pause} set: a configuration or a status. */
  public static boolean hasPause(String text) {
    try {
      return JsonMapper.shared().readTree(text).path("pause").asBoolean(false);
    } catch (JacksonException _) {
      return false;
    }
  }

  private static HttpClient client(Optional<SSLContext> tls) {
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2));
    tls.ifPresent(client::sslContext);
    return client.build();
  }

  /**
   * Replaces the agent and waits until the new one answers. Like {@code patronictl pause --wait} it
   * first lets the old agent enter maintenance mode, or that one would stop its server.
   */
  @Override
  protected Answer replace(Operation.ReplaceAgent replacement, Duration limit) {
    Moment deadline = world.monotonic().plus(limit);
    try {
      while (agentReplacing.isMaintenanceConfigured()
          && !isPaused(replacement.node(), PROBE_LIMIT).equals(Optional.of(true))) {
        if (world.monotonic().isAfter(deadline)) {
          return new Answer.None(
              "timed out waiting for " + replacement.node() + " to enter maintenance mode");
        }
        world.sleep(POLL_INTERVAL);
      }
      agentReplacing.replace(replacement.node(), replacement.by());
    } catch (IOException | FaultUnavailable e) {
      return new Answer.None(String.valueOf(e.getMessage()));
    }
    while (!isReady(replacement.node(), PROBE_LIMIT)) {
      if (world.monotonic().isAfter(deadline)) {
        return new Answer.None("timed out waiting for the new agent of " + replacement.node());
      }
      world.sleep(POLL_INTERVAL);
    }
    return new Answer.OfCommand(true, "the new agent answers");
  }

  @Override
  public boolean isReady(NodeName node, Duration limit) {
    return send(new Request("GET", node, "/liveness", ""), limit).accepted();
  }

  /** Whether {@code node} reports maintenance mode; empty when it does not answer. */
  public Optional<Boolean> isPaused(NodeName node, Duration limit) {
    Answer answer = send(new Request("GET", node, "/patroni", ""), limit);
    return answer instanceof Answer.None ? Optional.empty() : Optional.of(hasPause(answer.text()));
  }

  @Override
  protected String agentName(NodeName node) {
    return agentName.apply(node);
  }

  @Override
  public Optional<NodeName> leader(Duration limit) {
    return leader.get();
  }

  @Override
  protected List<NodeName> nodes() {
    return plan.nodes();
  }

  @Override
  protected Answer send(Request request, Duration limit) {
    Optional<HttpService> api =
        Optional.of(request.node())
            .filter(plan.nodes()::contains)
            .flatMap(node -> HttpService.of(plan, addresses, node, ServicePorts.REST));
    if (api.isEmpty()) {
      return new Answer.None(
          request.node() + " has no REST API to which the request could be sent");
    }
    HttpRequest.Builder httpRequest =
        HttpRequest.newBuilder(api.get().uri(request.path()))
            .timeout(limit)
            .header("Content-Type", "application/json")
            .method(request.method(), HttpRequest.BodyPublishers.ofString(request.body()));
    authorization.ifPresent(value -> httpRequest.header("Authorization", value));
    try {
      HttpResponse<String> answer =
          clients
              .computeIfAbsent(api.get().tls(), PatroniManager::client)
              .send(httpRequest.build(), HttpResponse.BodyHandlers.ofString());
      return new Answer.Http(answer.statusCode(), answer.body());
    } catch (IOException e) {
      return new Answer.None("no response from the REST API of " + request.node() + ": " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer.None("interrupted while waiting for the REST API of " + request.node());
    }
  }

  @Override
  public void close() {
    clients.values().forEach(HttpClient::shutdownNow);
  }
}
