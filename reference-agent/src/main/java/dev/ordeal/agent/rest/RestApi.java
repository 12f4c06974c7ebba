package dev.ordeal.agent.rest;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.MemberIdentity;
import dev.ordeal.agent.cycle.NodeSnapshot;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Requests;
import dev.ordeal.agent.cycle.ServerStatus;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.rest.SwitchoverRules.Action;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Patroni's <a href="https://patroni.readthedocs.io/en/latest/rest_api.html">REST API</a>, from
 * request to response, independent of the connection: {@link RestServer} serves it on a port, the
 * simulation calls it directly.
 */
public final class RestApi {
  private static final Logger LOG = LoggerFactory.getLogger(RestApi.class);
  private static final int HEALTHY = 200;

  private final AccessRules access;
  private final MemberIdentity identity;
  private final Requests requests;
  private final Dcs dcs;
  private final World world;
  private final Switchover switchover;

  /**
   * @param settings with the access rules
   */
  public RestApi(
      RestSettings settings, MemberIdentity identity, Requests requests, Dcs dcs, World world) {
    this.access = new AccessRules(settings);
    this.identity = identity;
    this.requests = requests;
    this.dcs = dcs;
    this.world = world;
    this.switchover = new Switchover(requests, dcs, world);
  }

  /**
   * Returns the response, 503 after a {@link PortFailure}; blocks until a switchover or restart has
   * ended.
   */
  public RestResponse handle(RestRequest request) {
    try {
      return answer(request);
    } catch (RequestRejected rejected) {
      return rejected.response();
    } catch (PortFailure failure) {
      LOG.warn("{} {} failed: {}", request.method(), request.path(), failure.getMessage());
      return RestResponse.error(503);
    }
  }

  private RestResponse answer(RestRequest request) {
    return switch (request.method()) {
      case "GET" -> get(request);
      case "HEAD", "OPTIONS" -> statusOnly(request);
      case "POST", "PUT", "PATCH", "DELETE" ->
          command(request)
              .map(command ->
                  access
                      .refusal(request, requests.snapshot())
                      .orElseGet(() -> command.apply(request)))
              .orElseGet(() -> RestResponse.error(501));
      default -> RestResponse.error(501);
    };
  }

  private RestResponse get(RestRequest request) {
    NodeSnapshot snapshot = requests.snapshot();
    return switch (request.resource()) {
      case "patroni" ->
          RestResponse.json(
              200, StatusBody.of(identity, node(requests::currentServerStatus), requests.record()));
      case "cluster" ->
          RestResponse.json(200, ClusterBody.of(identity, snapshot, requests.memberValues()));
      case "history" -> RestResponse.json(200, history(snapshot));
      case "config" ->
          freshView()
              .flatMap(storeView -> storeView.configuration().value())
              .map(configuration -> RestResponse.json(200, configuration))
              .orElseGet(() -> RestResponse.error(502));
      case "failsafe" ->
          snapshot.settings().failsafeMode()
              ? RestResponse.json(200, snapshot.store().orElse(StoreView.EMPTY).failsafe())
              : RestResponse.error(502);
      case "metrics" -> RestResponse.plain(200, MetricsBody.of(identity, queriedNode()));
      case "liveness", "readiness" -> RestResponse.bare(health(request));
      default -> {
        NodeStatus node = queriedNode();
        yield RestResponse.json(
            HealthChecks.code(request.path(), request.query(), node),
            StatusBody.of(identity, node));
      }
    };
  }

  private static List<List<Object>> history(NodeSnapshot snapshot) {
    return snapshot.store().flatMap(view -> view.timelines().history()).orElse(List.of()).stream()
        .map(HistoryLine::fields)
        .toList();
  }

  /** As GET, but a health check makes no server query for the body. */
  private RestResponse statusOnly(RestRequest request) {
    return switch (request.resource()) {
      case "patroni", "cluster", "history", "config", "failsafe", "metrics" ->
          get(request).withoutBody();
      default -> RestResponse.bare(health(request));
    };
  }

  /** Waits for the node to pass the check, at most as long as the request allows. */
  private int health(RestRequest request) {
    Moment end = world.monotonic().plus(request.patience());
    while (true) {
      NodeSnapshot seen = requests.snapshot();
      int code = healthNow(request);
      Duration remaining = end.since(world.monotonic());
      if (code == HEALTHY || !remaining.isPositive()) {
        return code;
      }
      requests.snapshotAfter(seen, remaining);
    }
  }

  private int healthNow(RestRequest request) {
    NodeStatus node =
        HealthChecks.needsServer(request.path(), request.query())
            ? queriedNode()
            : new NodeStatus(
                identity.name(),
                requests.snapshot(),
                false,
                Optional.empty(),
                requests.impairment(),
                world.monotonic());
    return HealthChecks.code(request.path(), request.query(), node);
  }

  private NodeStatus queriedNode() {
    return node(requests::serverStatus);
  }

  private NodeStatus node(Supplier<Optional<ServerStatus>> query) {
    NodeSnapshot snapshot = requests.snapshot();
    Optional<ServerStatus> answer =
        NodeStatus.mayAnswer(snapshot.server().state()) ? query.get() : Optional.empty();
    return new NodeStatus(
        identity.name(), snapshot, true, answer, requests.impairment(), world.monotonic());
  }

  /**
   * The current content of the store, so that a change can be read back; the last view while the
   * store is unreachable.
   */
  private Optional<StoreView> freshView() {
    NodeSnapshot snapshot = requests.snapshot();
    if (!snapshot.storeRead().succeeded()) {
      return snapshot.store();
    }
    try {
      return Optional.of(dcs.read());
    } catch (PortFailure failure) {
      return snapshot.store();
    }
  }

  private Optional<Function<RestRequest, RestResponse>> command(RestRequest request) {
    String name = request.method().toLowerCase(Locale.ROOT) + " " + request.resource();
    return Optional.ofNullable(
        switch (name) {
          case "patch config" -> this::patchConfiguration;
          case "put config" -> this::putConfiguration;
          case "post reload" -> this::reload;
          case "post restart" -> this::restart;
          case "delete restart" -> this::deleteRestart;
          case "post reinitialize" -> this::reinitialize;
          case "post switchover" ->
              received -> switchover.run(Action.SWITCHOVER, RequestBody.required(received));
          case "post failover" ->
              received -> switchover.run(Action.FAILOVER, RequestBody.required(received));
          case "delete switchover" -> this::deleteSwitchover;
          case "post failsafe" -> this::failsafe;
          case "post sigterm" -> received -> RestResponse.text(202, "shutdown scheduled");
          default -> null;
        });
  }

  private RestResponse patchConfiguration(RestRequest request) {
    Map<String, Object> patch = RequestBody.configuration(request);
    StoreView view = dcs.read();
    if (view.configuration().value().isEmpty()) {
      return RestResponse.error(503);
    }
    Map<String, Object> before = view.configuration().value().get();
    Map<String, Object> after = ConfigPatch.apply(before, patch);
    if (!after.equals(before)
        && !dcs.replaceConfiguration(after, view.configuration().revision())) {
      return RestResponse.error(409);
    }
    requests.wake();
    return RestResponse.json(200, after);
  }

  private RestResponse putConfiguration(RestRequest request) {
    Map<String, Object> configuration = RequestBody.configuration(request);
    try {
      if (!dcs.read().configuration().value().equals(Optional.of(configuration))) {
        dcs.writeConfiguration(configuration);
      }
    } catch (PortFailure failure) {
      LOG.warn("PUT /config failed: {}", failure.getMessage());
      return RestResponse.error(502);
    }
    requests.wake();
    return RestResponse.json(200, configuration);
  }

  private RestResponse reload(RestRequest request) {
    requests.reload();
    return RestResponse.text(202, "reload scheduled");
  }

  private RestResponse restart(RestRequest request) {
    RestartRules.Restart restart =
        RestartRules.read(
            RequestBody.optional(request),
            requests.snapshot().settings().paused(),
            world.wallClock());
    if (restart.at().isPresent()) {
      return requests.scheduleRestart(restart.at().get(), restart.filters())
          ? RestResponse.text(202, "Restart scheduled")
          : RestResponse.text(409, "Another restart is already scheduled");
    }
    Requests.Outcome outcome = requests.restart(restart.filters(), restart.timeout());
    return RestResponse.text(outcome.done() ? 200 : 503, outcome.text());
  }

  private RestResponse deleteRestart(RestRequest request) {
    return requests.cancelScheduledRestart()
        ? RestResponse.text(200, "scheduled restart deleted")
        : RestResponse.text(404, "no restarts are scheduled");
  }

  private RestResponse reinitialize(RestRequest request) {
    Map<String, Object> body = RequestBody.optional(request);
    Requests.Outcome outcome =
        requests.reinitialize(
            RequestBody.truth(body.get("force")), RequestBody.truth(body.get("from_leader")));
    return outcome.done()
        ? RestResponse.text(200, "reinitialize started")
        : RestResponse.text(503, outcome.text());
  }

  private RestResponse deleteSwitchover(RestRequest request) {
    Optional<ManualFailover> scheduled =
        dcs.read().failover().filter(failover -> failover.scheduledAt().isPresent());
    if (scheduled.isEmpty()) {
      return RestResponse.text(404, "no switchover is scheduled");
    }
    return dcs.clearFailover(scheduled.get().revision())
        ? RestResponse.text(200, "scheduled switchover deleted")
        : RestResponse.error(409);
  }

  private RestResponse failsafe(RestRequest request) {
    NodeSnapshot snapshot = requests.snapshot();
    if (!snapshot.settings().failsafeMode()) {
      return RestResponse.error(502);
    }

    Requests.Outcome outcome = requests.failsafe(RequestBody.required(request));
    if (!outcome.done()) {
      return RestResponse.text(500, outcome.text());
    }
    RestResponse accepted = RestResponse.text(200, "Accepted");
    return snapshot
        .server()
        .wal()
        .position()
        .map(Lsn::bytes)
        .map(position -> accepted.withHeader("lsn", Long.toString(position)))
        .orElse(accepted);
  }
}
