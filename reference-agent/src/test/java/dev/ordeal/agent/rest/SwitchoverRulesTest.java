package dev.ordeal.agent.rest;

import static dev.ordeal.agent.rest.Rejections.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.ClusterRecord;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.rest.SwitchoverRules.Action;
import dev.ordeal.agent.rest.SwitchoverRules.Request;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwitchoverRulesTest {
  private static Request read(Action action, String body, boolean paused) {
    return SwitchoverRules.read(action, Json.object(body).orElseThrow(), paused, Nodes.WALL);
  }

  private static Request request(Action action, String leader, String candidate) {
    return new Request(
        action,
        Optional.of(leader).filter(name -> !name.isEmpty()),
        Optional.of(candidate).filter(name -> !name.isEmpty()),
        Optional.empty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      value = {
        "FAILOVER   | {\"leader\":\"a\"} | false | 400 | Failover could be performed only to a"
            + " specific candidate",
        "FAILOVER   | {\"candidate\":\"\"} | false | 400 | Failover could be performed only to a"
            + " specific candidate",
        "SWITCHOVER | {\"candidate\":\"b\"} | false | 400 | Switchover could be performed only from"
            + " a specific leader",
        "FAILOVER   | {\"candidate\":\"b\",\"scheduled_at\":\"x\"} | true | 400 | Failover can't be"
            + " scheduled",
        "SWITCHOVER | {\"leader\":\"a\",\"scheduled_at\":\"x\"} | true | 400 | Can't schedule"
            + " switchover in the paused state",
        "SWITCHOVER | {\"leader\":\"a\",\"scheduled_at\":\"2026-11-26T00:00\"} | false | 400 |"
            + " Timezone information is mandatory for the scheduled switchover",
        "SWITCHOVER | {\"leader\":\"a\",\"scheduled_at\":\"2026-11-24T00:00Z\"} | false | 422 |"
            + " Cannot schedule switchover in the past",
        "SWITCHOVER | {\"leader\":\"a\",\"scheduled_at\":\"x\"} | false | 422 | Unable to parse"
            + " scheduled timestamp. It should be in an unambiguous format, e.g. ISO 8601",
        "SWITCHOVER | {\"leader\":\"a\"} | true | 400 | Switchover is possible only to a specific"
            + " candidate in a paused state",
        "SWITCHOVER | {\"leader\":\"a\",\"candidate\":\"a\"} | false | 400 | Switchover target and"
            + " source are the same",
        "SWITCHOVER | {\"leader\":\"a\",\"member\":\"a\"} | true | 400 | Switchover target and"
            + " source are the same",
      })
  void invalid_requests(Action action, String body, boolean paused, int code, String text) {
    assertRejected(() -> read(action, body, paused), code, text);
  }

  @Test
  void valid_requests() {
    assertThat(read(Action.SWITCHOVER, "{\"leader\":\"a\"}", false))
        .isEqualTo(request(Action.SWITCHOVER, "a", ""));
    assertThat(read(Action.SWITCHOVER, "{\"leader\":\"a\",\"member\":\"b\"}", true))
        .isEqualTo(request(Action.SWITCHOVER, "a", "b"));
    assertThat(read(Action.FAILOVER, "{\"candidate\":\"b\"}", true))
        .isEqualTo(request(Action.FAILOVER, "", "b"));
    assertThat(read(Action.FAILOVER, "{\"leader\":\"a\",\"candidate\":\"b\"}", false))
        .isEqualTo(request(Action.SWITCHOVER, "a", "b"));
    Request scheduled =
        read(
            Action.SWITCHOVER,
            "{\"leader\":\"a\",\"scheduled_at\":\"2026-11-26T01:00+01:00\"}",
            false);
    Request later =
        new Request(
            Action.SWITCHOVER,
            Optional.of("a"),
            Optional.empty(),
            Optional.of(Instant.parse("2026-11-26T00:00:00Z")));
    assertThat(scheduled).isEqualTo(later);
    assertThat(later.value().toString())
        .isEqualTo("{leader=a, scheduled_at=2026-11-26T00:00:00+00:00}");
    assertThat(request(Action.FAILOVER, "", "b").value()).isEqualTo(Map.of("member", "b"));
  }

  private static final DynamicSettings ASYNCHRONOUS = DynamicSettings.DEFAULTS;
  private static final DynamicSettings SYNCHRONOUS =
      Nodes.settings(false, SynchronousMode.ON, false, false);
  private static final DynamicSettings QUORUM =
      Nodes.settings(false, SynchronousMode.QUORUM, false, false);

  private static StoreView synchronous(String... standbys) {
    return Nodes.withSync(Nodes.cluster(), SyncState.of("node1", List.of(standbys), 0, 4));
  }

  private static List<String> candidates(
      Action action, String leader, String candidate, StoreView view, DynamicSettings settings) {
    return SwitchoverRules.candidates(request(action, leader, candidate), view, settings);
  }

  @Test
  void the_named_leader_must_be_the_current_one() {
    assertRejected(
        () -> candidates(Action.SWITCHOVER, "node2", "node3", Nodes.cluster(), ASYNCHRONOUS),
        412,
        "leader name does not match");
    assertRejected(
        () ->
            candidates(
                Action.SWITCHOVER,
                "node1",
                "node3",
                Nodes.withLeader(Nodes.cluster(), Optional.empty()),
                ASYNCHRONOUS),
        412,
        "leader name does not match");
  }

  @Test
  void a_named_candidate() {
    assertThat(candidates(Action.SWITCHOVER, "node1", "node3", Nodes.cluster(), ASYNCHRONOUS))
        .isEqualTo(List.of("node3"));
    assertRejected(
        () -> candidates(Action.FAILOVER, "", "node9", Nodes.cluster(), ASYNCHRONOUS),
        412,
        "candidate does not exists");
    assertThat(
            candidates(
                Action.FAILOVER,
                "",
                "node3",
                Nodes.withLeader(Nodes.cluster(), Optional.empty()),
                ASYNCHRONOUS))
        .isEqualTo(List.of("node3"));
  }

  @Test
  void a_switchover_under_synchronous_replication_goes_to_a_synchronous_standby() {
    assertRejected(
        () -> candidates(Action.SWITCHOVER, "node1", "node3", synchronous("node2"), SYNCHRONOUS),
        412,
        "candidate name does not match with sync_standby");
    assertThat(candidates(Action.FAILOVER, "", "node3", synchronous("node2"), SYNCHRONOUS))
        .isEqualTo(List.of("node3"));
    assertThat(candidates(Action.SWITCHOVER, "node1", "node3", synchronous("node2"), QUORUM))
        .isEqualTo(List.of("node3"));
    assertThat(candidates(Action.SWITCHOVER, "node1", "", synchronous("node2"), SYNCHRONOUS))
        .isEqualTo(List.of("node2"));
    assertRejected(
        () -> candidates(Action.SWITCHOVER, "node1", "", synchronous(), SYNCHRONOUS),
        412,
        "switchover is not possible: can not find sync_standby");
  }

  @Test
  void without_a_named_candidate_every_other_member_is_one() {
    assertThat(candidates(Action.SWITCHOVER, "node1", "", Nodes.cluster(), ASYNCHRONOUS))
        .isEqualTo(List.of("node2", "node3"));
    StoreView alone =
        Nodes.withMembers(
            Nodes.cluster(),
            members -> {
              members.remove("node2");
              members.remove("node3");
              return members;
            });
    assertRejected(
        () -> candidates(Action.SWITCHOVER, "node1", "", alone, ASYNCHRONOUS),
        412,
        "switchover is not possible: cluster does not have members except leader");
  }

  @Test
  void one_eligible_candidate_is_enough() {
    Request request = request(Action.SWITCHOVER, "node1", "");
    PeerAnswer eligible = FakeRequests.eligible("node2");
    PeerAnswer forbidden =
        new PeerAnswer(
            "node2",
            true,
            false,
            eligible.position(),
            eligible.timeline(),
            new Tags(Map.of("nofailover", true)),
            false,
            false,
            false,
            false,
            ClusterRecord.NONE);
    PeerAnswer unwatched =
        new PeerAnswer(
            "node2",
            true,
            false,
            eligible.position(),
            eligible.timeline(),
            Tags.NONE,
            true,
            false,
            false,
            false,
            ClusterRecord.NONE);
    PeerAnswer full =
        new PeerAnswer(
            "node2",
            true,
            false,
            eligible.position(),
            eligible.timeline(),
            Tags.NONE,
            false,
            true,
            false,
            false,
            ClusterRecord.NONE);
    String noCandidate = "switchover is not possible: no good candidates have been found";
    assertThat(SwitchoverRules.refusal(request, List.of(forbidden, eligible))).isEmpty();
    assertThat(SwitchoverRules.refusal(request, List.of(forbidden))).contains(noCandidate);
    assertThat(SwitchoverRules.refusal(request, List.of(unwatched))).contains(noCandidate);
    assertThat(SwitchoverRules.refusal(request, List.of(full))).contains(noCandidate);
    assertThat(SwitchoverRules.refusal(request, List.of(PeerAnswer.unreachable("node2"))))
        .contains(noCandidate);
    assertThat(SwitchoverRules.refusal(request(Action.FAILOVER, "", "b"), List.of()))
        .contains("failover is not possible: no good candidates have been found");
  }

  private static final Optional<ManualFailover> PENDING =
      Optional.of(new ManualFailover(Optional.of("node1"), Optional.empty(), Optional.empty(), 15));

  private static Optional<String> result(
      Action action, String candidate, Optional<String> leader, Optional<ManualFailover> pending) {
    StoreView view = Nodes.withFailover(Nodes.withLeader(Nodes.cluster(), leader), pending);
    return SwitchoverRules.result(request(action, "node1", candidate), Optional.of("node1"), view)
        .map(response -> response.code() + " " + response.body().orElse(""));
  }

  @Test
  void the_result_of_a_completed_request() {
    Optional<String> node2 = Optional.of("node2");
    assertThat(result(Action.SWITCHOVER, "node2", node2, PENDING))
        .contains("200 Successfully switched over to \"node2\"");
    assertThat(result(Action.FAILOVER, "node2", node2, Optional.empty()))
        .contains("200 Successfully failed over to \"node2\"");
    assertThat(result(Action.SWITCHOVER, "", node2, Optional.empty()))
        .contains("200 Successfully switched over to \"node2\"");
    assertThat(result(Action.SWITCHOVER, "node3", node2, Optional.empty()))
        .contains("200 Switched over to \"node2\" instead of \"node3\"");
    assertThat(result(Action.FAILOVER, "node3", node2, Optional.empty()))
        .contains("200 Failed over to \"node2\" instead of \"node3\"");
  }

  @Test
  void the_result_of_an_abandoned_request() {
    Optional<String> node1 = Optional.of("node1");
    assertThat(result(Action.SWITCHOVER, "", node1, Optional.empty()))
        .contains("503 Switchover failed");
    assertThat(result(Action.FAILOVER, "node2", node1, Optional.empty()))
        .contains("503 Failover failed");
  }

  @Test
  void a_request_under_way_has_no_result() {
    assertThat(result(Action.SWITCHOVER, "", Optional.of("node1"), PENDING)).isEmpty();
    assertThat(result(Action.SWITCHOVER, "", Optional.empty(), PENDING)).isEmpty();
    assertThat(result(Action.SWITCHOVER, "", Optional.empty(), Optional.empty())).isEmpty();
  }

  @Test
  void a_failover_that_overrides_synchronous_replication_names_the_loss() {
    Seen leaderless =
        Seen.replica()
            .noLeader()
            .mode(SynchronousMode.ON, false, 1)
            .sync("node2", Set.of("node3"), 0);
    Function<String, String> to =
        name ->
            SwitchoverRules.possibleLoss(
                new SwitchoverRules.Request(
                    SwitchoverRules.Action.FAILOVER,
                    Optional.empty(),
                    Optional.of(name),
                    Optional.empty()),
                leaderless.now().store(),
                leaderless.now().settings());
    assertThat(to.apply("node1"))
        .contains("Acknowledged commits that had not reached \"node1\" are lost");
    assertThat(to.apply("node3")).isEmpty();
  }
}
