package dev.ordeal.agent.rest;

import static dev.ordeal.agent.policy.model.Comparables.max;

import dev.ordeal.agent.cycle.Dcs;
import dev.ordeal.agent.cycle.NodeSnapshot;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.cycle.Requests;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.rest.SwitchoverRules.Action;
import dev.ordeal.agent.rest.SwitchoverRules.Request;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code POST /switchover} and {@code POST /failover}: validates the request, writes it into the
 * store, wakes the cycle and polls the store for the result. Any member accepts the request; the
 * leader executes it.
 */
record Switchover(Requests requests, Dcs dcs, World world) {
  private static final Logger LOG = LoggerFactory.getLogger(Switchover.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** Reading the store at every poll would slow down the switchover, which needs the store too. */
  private static final int POLLS_PER_READ = 10;

  private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration MINIMUM_WAIT = Duration.ofSeconds(10);

  RestResponse run(Action action, Map<String, Object> body) {
    NodeSnapshot snapshot = requests.snapshot();
    Request request =
        SwitchoverRules.read(action, body, snapshot.settings().paused(), world.wallClock());
    StoreView view = dcs.read();
    if (request.scheduledAt().isEmpty()) {
      // The cycle's last read may lack a member that has just joined.
      List<Member> candidates =
          SwitchoverRules.candidates(request, view, snapshot.settings()).stream()
              .flatMap(name -> view.member(name).stream())
              .toList();
      Optional<String> refusal =
          SwitchoverRules.refusal(request, requests.askPeers(candidates, PEER_TIMEOUT).values());
      if (refusal.isPresent()) {
        return RestResponse.text(412, refusal.get());
      }
    }
    LOG.info("{} requested: {}", request.action().title(), request.value());
    try {
      dcs.writeFailover(request.value());
    } catch (PortFailure failure) {
      LOG.warn("failed to write failover key into DCS: {}", failure.getMessage());
      return RestResponse.text(503, "failed to write failover key into DCS");
    }
    requests.wake();
    return request.scheduledAt().isPresent()
        ? RestResponse.text(202, request.action().title() + " scheduled")
        : awaitResult(request, view, snapshot);
  }

  private RestResponse awaitResult(Request request, StoreView view, NodeSnapshot snapshot) {
    Optional<String> before = view.leader().map(key -> key.name());
    String loss = SwitchoverRules.possibleLoss(request, view, snapshot.settings());
    Duration loopWait = snapshot.settings().timing().loopWait();
    Duration limit = max(loopWait, MINIMUM_WAIT).multipliedBy(2);
    Moment end = world.monotonic().plus(limit);
    for (int polls = 1; world.monotonic().isBefore(end); polls++) {
      world.sleep(POLL_INTERVAL);
      boolean seemsOver =
          requests
              .snapshot()
              .store()
              .flatMap(last -> SwitchoverRules.result(request, before, last))
              .isPresent();
      Optional<RestResponse> result =
          seemsOver || polls % POLLS_PER_READ == 0 ? poll(request, before) : Optional.empty();
      if (result.isPresent()) {
        RestResponse response = result.get();
        return response.code() == 200
            ? RestResponse.text(200, response.body().orElse("") + loss)
            : response;
      }
    }
    withdraw(request);
    return RestResponse.text(503, request.action().title() + " status unknown");
  }

  /** Withdraws a request that was not executed in time, so that it has no effect later. */
  private void withdraw(Request expired) {
    try {
      dcs.read()
          .failover()
          .filter(request -> request.leader().equals(expired.leader()))
          .filter(request -> request.candidate().equals(expired.candidate()))
          .filter(request -> request.scheduledAt().isEmpty())
          .ifPresent(request -> dcs.clearFailover(request.revision()));
    } catch (PortFailure failure) {
      LOG.warn(
          "could not remove the timed-out request from /failover in the DCS, so it may still be"
              + " carried out: {}",
          failure.getMessage());
    }
  }

  private Optional<RestResponse> poll(Request request, Optional<String> before) {
    try {
      return SwitchoverRules.result(request, before, dcs.read());
    } catch (PortFailure failure) {
      LOG.debug("could not read the result of the request from the DCS: {}", failure.getMessage());
      return Optional.empty();
    }
  }
}
