package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreCapability;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How a leader checks the key {@code failover}. Pure. */
public final class Switchovers {
  private Switchovers() {}

  /** Why the request is rejected and cleared; empty if it is valid. */
  public static Optional<String> objection(Observation seen, ManualFailover request) {
    if (request.leader().filter(name -> !name.equals(seen.me())).isPresent()) {
      return Optional.of(
          "manual failover: leader name does not match: "
              + request.leader().orElse("")
              + " != "
              + seen.me());
    }
    if (request.candidate().filter(seen.me()::equals).isPresent()) {
      return Optional.of("manual failover: I am already the leader, no need to failover");
    }
    if (seen.settings().paused() && request.candidate().isEmpty()) {
      return Optional.of(
          "manual failover: request rejected; specify a candidate in maintenance mode");
    }
    if (request.leader().isEmpty() && request.candidate().isEmpty()) {
      return Optional.of("manual failover: request rejected; specify a leader or a candidate");
    }
    Duration stale = seen.settings().timing().loopWait().multipliedBy(3).dividedBy(2);
    return request
            .scheduledAt()
            .filter(at -> !seen.settings().paused() && at.plus(stale).isBefore(seen.wallClock()))
            .isPresent()
        ? Optional.of(
            "manual failover: request discarded because its scheduled time has passed; schedule it"
                + " again")
        : Optional.empty();
  }

  /** Clears the pending request, if there is one. */
  public static List<Action> clearRequest(Observation seen) {
    return seen
        .store()
        .failover()
        .<Action>map(request -> new Action.ClearFailover(request.revision()))
        .stream()
        .toList();
  }

  /** Members that could take over; only the named candidate, if there is one. */
  public static List<String> eligible(Observation seen, ManualFailover request) {
    return seen.answers().stream()
        .filter(answer -> request.candidate().map(answer.name()::equals).orElse(true))
        .filter(answer ->
            request.isSwitchover() || request.candidate().isEmpty()
                ? Eligibility.isEligible(seen, answer)
                : Eligibility.couldLead(seen, answer))
        .map(PeerAnswer::name)
        .toList();
  }

  /**
   * Whether the key can be assigned to {@code to} without an election. Only to a reference agent
   * and in a store that can do it; not in maintenance mode, where a replica releases the key.
   */
  public static boolean canTransferKey(Observation seen, Member to) {
    return seen.storeHas(StoreCapability.HANDOVER)
        && to.isReferenceAgent()
        && !to.lease().isNone()
        && !seen.settings().paused();
  }

  /** What a primary waits for before it hands over to one of {@code eligible}, if anything. */
  public static Optional<String> awaited(
      Observation seen, ManualFailover request, List<String> eligible) {
    return request.isSwitchover() && !anyStreams(seen, eligible)
        ? Optional.of(String.join(" or ", eligible) + " to stream from this node")
        : Optional.empty();
  }

  /**
   * Whether one of {@code candidates} receives the leader's WAL until it stops. Shortly after a
   * restart no replica streams, and handing over then would lose acknowledged writes. A cascading
   * replica counts as streaming, since the leader cannot see it.
   */
  public static boolean anyStreams(Observation seen, List<String> candidates) {
    return seen.answers().stream()
        .filter(answer -> candidates.contains(answer.name()))
        .anyMatch(answer ->
            answer.tags().replicateFrom().isPresent()
                || seen.server().replication().standbys().stream()
                    .filter(Server.Standby::isStreaming)
                    .anyMatch(standby -> standby.isOf(answer.name())));
  }
}
