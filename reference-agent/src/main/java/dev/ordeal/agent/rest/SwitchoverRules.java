package dev.ordeal.agent.rest;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.StoreView;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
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
    SWITCHOVER("switchover", "Switchover", "Successfully switched", "Switched"),
    FAILOVER("failover", "Failover", "Successfully failed", "Failed");

    private final String noun;
    private final String title;
    private final String success;
    private final String successElsewhere;

    Action(String noun, String title, String success, String successElsewhere) {
      this.noun = noun;
      this.title = title;
      this.success = success;
      this.successElsewhere = successElsewhere;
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
      scheduledAt.ifPresent(time -> value.put("scheduled_at", IsoTime.of(time)));
      return value;
    }
  }

  /** The parsed request. */
  sealed interface Reading {
    /** A valid request; unless scheduled, it is checked against the cluster next. */
    record Understood(Request request) implements Reading {}

    /** An invalid request, with its response. */
    record Refused(int code, String text) implements Reading {}
  }

  /** Validates the request regardless of the state of the cluster: 400 and 422. */
  static Reading read(Action requested, Map<String, Object> body, boolean paused, Instant now) {
    Optional<String> leader = text(body.get("leader"));
    Optional<String> candidate = text(body.get("candidate")).or(() -> text(body.get("member")));
    Optional<String> schedule = text(body.get("scheduled_at"));
    if (requested == Action.FAILOVER && candidate.isEmpty()) {
      return refused("Failover could be performed only to a specific candidate");
    }
    if (requested == Action.SWITCHOVER && leader.isEmpty()) {
      return refused("Switchover could be performed only from a specific leader");
    }
    Optional<Instant> time = Optional.empty();
    if (schedule.isPresent()) {
      if (requested == Action.FAILOVER) {
        return refused("Failover can't be scheduled");
      }
      if (paused) {
        return refused("Can't schedule switchover in the paused state");
      }
      switch (ScheduleText.parse(schedule.get(), "switchover", now)) {
        case ScheduleText.Wrong(int code, String text) -> {
          return new Reading.Refused(code, text);
        }
        case ScheduleText.At(Instant at) -> time = Optional.of(at);
      }
    }
    if (paused && candidate.isEmpty()) {
      return refused("Switchover is possible only to a specific candidate in a paused state");
    }
    if (leader.equals(candidate)) {
      return refused("Switchover target and source are the same");
    }
    Action action = leader.isPresent() ? Action.SWITCHOVER : requested;
    return new Reading.Understood(new Request(action, leader, candidate, time));
  }

  /** The candidates, or the reason why there are none. */
  sealed interface Candidates {
    /** At least one of them must be eligible. */
    record Named(List<String> names) implements Candidates {}

    /** No candidate; the text of a 412. */
    record None(String text) implements Candidates {}
  }

  /** The members that may take over. */
  static Candidates candidates(Request request, StoreView view, DynamicSettings settings) {
    Optional<String> leader = view.leader().map(key -> key.name());
    boolean synchronous = settings.isSynchronous() && !settings.isQuorum();
    if (request.leader().isPresent() && !request.leader().equals(leader)) {
      return new Candidates.None("leader name does not match");
    }
    if (request.candidate().isPresent()) {
      String candidate = request.candidate().get();
      if (request.action() == Action.SWITCHOVER
          && synchronous
          && !view.sync().isStandby(candidate)) {
        return new Candidates.None("candidate name does not match with sync_standby");
      }
      return view.member(candidate).isPresent()
          ? new Candidates.Named(List.of(candidate))
          : new Candidates.None("candidate does not exists");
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
      return new Candidates.Named(names);
    }
    String reason =
        synchronous ? "can not find sync_standby" : "cluster does not have members except leader";
    return new Candidates.None(request.action().noun + " is not possible: " + reason);
  }

  /** Why none of the queried members can take over; empty when one can. */
  static Optional<String> refusal(Request request, Collection<PeerAnswer> answers) {
    return answers.stream().anyMatch(PeerAnswer::isAble)
        ? Optional.empty()
        : Optional.of(
            request.action().noun + " is not possible: no good candidates have been found");
  }

  /**
   * The result as the store shows it; empty while under way.
   *
   * @param before the leader when the request began
   */
  static Optional<RestResponse> result(Request request, Optional<String> before, StoreView view) {
    Optional<String> leader = view.leader().map(key -> key.name());
    if (leader.isPresent() && !leader.equals(before)) {
      String name = leader.get();
      boolean asRequested =
          request.candidate().filter(candidate -> !candidate.equals(name)).isEmpty();
      return Optional.of(
          RestResponse.text(
              200,
              asRequested
                  ? "%s over to \"%s\"".formatted(request.action().success, name)
                  : "%s over to \"%s\" instead of \"%s\""
                      .formatted(
                          request.action().successElsewhere,
                          name,
                          request.candidate().orElse(""))));
    }
    return view.failover().isEmpty() && leader.equals(before)
        ? Optional.of(RestResponse.text(503, request.action().title + " failed"))
        : Optional.empty();
  }

  private static Reading refused(String text) {
    return new Reading.Refused(400, text);
  }

  private static Optional<String> text(@Nullable Object value) {
    return Optional.ofNullable(value).map(String::valueOf).filter(text -> !text.isEmpty());
  }
}
