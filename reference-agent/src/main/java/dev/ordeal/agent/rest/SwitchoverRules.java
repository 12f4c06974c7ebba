package dev.ordeal.agent.rest;

import dev.ordeal.agent.cycle.Timestamps;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Validates switchovers and failovers and determines their result, with Patroni's responses and
 * order of checks.
 */
final class SwitchoverRules {
  private SwitchoverRules() {}

  /** A switchover loses no write; a failover is for a cluster without leader. */
  enum Action {
    SWITCHOVER("Switchover", "Switched"),
    FAILOVER("Failover", "Failed");

    private final String title;
    private final String verb;

    Action(String title, String verb) {
      this.title = title;
      this.verb = verb;
    }

    String title() {
      return title;
    }
  }

  /** A valid request. */
  record Request(
      Action action,
      Optional<String> leader,
      Optional<String> candidate,
      Optional<Instant> scheduledAt) {

    /** The value of the key {@code failover}. */
    Map<String, Object> value() {
      Map<String, Object> value = new LinkedHashMap<>();
      leader.ifPresent(name -> value.put("leader", name));
      candidate.ifPresent(name -> value.put("member", name));
      scheduledAt.ifPresent(time -> value.put("scheduled_at", Timestamps.compact(time)));
      return value;
    }
  }

  /** Validates the request regardless of the state of the cluster: 400 and 422. */
  static Request read(Action requested, Map<String, Object> body, boolean paused, Instant now) {
    Optional<String> leader = text(body.get("leader"));
    Optional<String> candidate = text(body.get("candidate")).or(() -> text(body.get("member")));
    Optional<String> schedule = text(body.get("scheduled_at"));
    if (requested == Action.FAILOVER && candidate.isEmpty()) {
      throw new RequestRejected(400, "Failover could be performed only to a specific candidate");
    }
    if (requested == Action.SWITCHOVER && leader.isEmpty()) {
      throw new RequestRejected(400, "Switchover could be performed only from a specific leader");
    }
    Optional<Instant> time = Optional.empty();
    if (schedule.isPresent()) {
      if (requested == Action.FAILOVER) {
        throw new RequestRejected(400, "Failover can't be scheduled");
      }
      if (paused) {
        throw new RequestRejected(400, "Can't schedule switchover in the paused state");
      }
      time = Optional.of(ScheduleText.parse(schedule.get(), "switchover", now));
    }
    if (paused && candidate.isEmpty()) {
      throw new RequestRejected(
          400, "Switchover is possible only to a specific candidate in a paused state");
    }
    if (leader.equals(candidate)) {
      throw new RequestRejected(400, "Switchover target and source are the same");
    }
    Action action = leader.isPresent() ? Action.SWITCHOVER : requested;
    return new Request(action, leader, candidate, time);
  }

  /** The members that may take over; rejects the request with 412 if there are none. */
  static List<String> candidates(Request request, StoreView view, DynamicSettings settings) {
    Optional<String> leader = view.leader().map(key -> key.name());
    boolean synchronous = settings.isSynchronous() && !settings.isQuorum();
    if (request.leader().isPresent() && !request.leader().equals(leader)) {
      throw new RequestRejected(412, "leader name does not match");
    }
    if (request.candidate().isPresent()) {
      String candidate = request.candidate().get();
      if (request.action() == Action.SWITCHOVER
          && synchronous
          && !view.sync().isStandby(candidate)) {
        throw new RequestRejected(412, "candidate name does not match with sync_standby");
      }
      if (view.member(candidate).isEmpty()) {
        throw new RequestRejected(412, "candidate does not exists");
      }
      return List.of(candidate);
    }
    List<String> names =
        view.members().values().stream()
            .filter(member ->
                synchronous
                    ? view.sync().isStandby(member.name())
                    : leader.filter(member.name()::equals).isEmpty() && !member.apiUrl().isEmpty())
            .map(Member::name)
            .toList();
    if (!names.isEmpty()) {
      return names;
    }
    String reason =
        synchronous ? "can not find sync_standby" : "cluster does not have members except leader";
    throw new RequestRejected(
        412, request.action().title.toLowerCase(Locale.ROOT) + " is not possible: " + reason);
  }

  /** Why none of the queried members can take over; empty when one can. */
  static Optional<String> refusal(Request request, Collection<PeerAnswer> answers) {
    return answers.stream().anyMatch(PeerAnswer::isAble)
        ? Optional.empty()
        : Optional.of(
            request.action().title.toLowerCase(Locale.ROOT)
                + " is not possible: no good candidates have been found");
  }

  /**
   * The result as the store shows it; empty while under way.
   *
   * @param before the leader when the request began
   */
  static Optional<RestResponse> result(Request request, Optional<String> before, StoreView view) {
    Optional<String> leader = view.leader().map(key -> key.name());
    if (leader.isPresent() && !leader.equals(before)) {
      String verb = request.action().verb;
      String target = " over to \"" + leader.get() + "\"";
      return Optional.of(
          RestResponse.text(
              200,
              request
                  .candidate()
                  .filter(candidate -> !candidate.equals(leader.get()))
                  .map(candidate -> verb + target + " instead of \"" + candidate + "\"")
                  .orElse("Successfully " + verb.toLowerCase(Locale.ROOT) + target)));
    }
    return view.failover().isEmpty() && leader.equals(before)
        ? Optional.of(RestResponse.text(503, request.action().title + " failed"))
        : Optional.empty();
  }

  /**
   * What a successful failover adds to its response if it has overridden synchronous replication.
   *
   * @param view when the request began
   */
  static String possibleLoss(Request request, StoreView view, DynamicSettings settings) {
    SyncState sync = view.sync();
    return request
        .candidate()
        .filter(_ -> request.action() == Action.FAILOVER && settings.isSynchronous())
        .filter(name ->
            !sync.leader().equals(Optional.of(name))
                && !(sync.quorum() == 0 && sync.isStandby(name)))
        .filter(name ->
            view.leader().isEmpty() || view.member(name).filter(Member::isStreaming).isEmpty())
        .map(name ->
            ". Acknowledged commits that had not reached \""
                + name
                + "\" are lost; to save them, copy the data directories of the other nodes before"
                + " they rejoin")
        .orElse("");
  }

  private static Optional<String> text(@Nullable Object value) {
    return Optional.ofNullable(value).map(String::valueOf).filter(text -> !text.isEmpty());
  }
}
