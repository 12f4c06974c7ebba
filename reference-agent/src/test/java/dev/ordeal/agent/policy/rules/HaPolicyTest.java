package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.FailedPromotionTest;
import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.policy.model.Upstream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HaPolicyTest {
  /** Shows changes of the rules as changes of a file, for review. */
  @Test
  void the_rules_match_the_reviewed_file() {
    assertThat(printed()).isEqualTo(resource("rules.txt"));
  }

  private static String resource(String name) {
    try (var stream = HaPolicyTest.class.getResourceAsStream(name)) {
      return stream == null ? "" : new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void a_replica_of_a_leader_does_nothing() {
    Decision decision = Seen.replica().decision();
    assertThat(decision.rule()).isEqualTo("following");
    assertThat(decision.actions()).isEmpty();
    assertThat(decision.reason())
        .isEqualTo("no action. I am (node1), a secondary, and following a leader (node2)");
  }

  @Test
  void a_replica_follows_the_new_leader() {
    decides(
        Seen.replica().ledBy("node3"),
        "following",
        new Action.Follow(Optional.of(new Upstream("node3", "node3", 5432, Optional.of("node1")))));
  }

  @Test
  void a_key_gained_by_a_request_that_timed_out_is_released() {
    AgentMemory givenUp = Seen.replica().now().memory().withTakeUnanswered();
    decides(
        Seen.leader().replicaServer().remembers(givenUp),
        "promotion",
        new Action.ReleaseLeaderKey());
    assertThat(MemoryUpdate.after(Seen.replica().remembers(givenUp).now()).takeUnanswered())
        .isTrue();
    assertThat(MemoryUpdate.after(Seen.leader().remembers(givenUp).now()).takeUnanswered())
        .as("of a primary")
        .isFalse();
  }

  @Test
  void the_winner_is_promoted() {
    decides(Seen.leader().replicaServer(), "promotion", new Action.Promote());
  }

  @Test
  void in_synchronous_mode_the_key_and_the_names_come_before_the_promotion() {
    decides(
        Seen.leader()
            .replicaServer()
            .mode(SynchronousMode.ON, true, 1)
            .sync("node2", Set.of("node1"), 0),
        "promotion",
        new Action.WriteSync(SyncState.of("node1", Set.of(), 0, 3)),
        new Action.SetSynchronousNames("\"no synchronous standby\""),
        new Action.Promote());
  }

  @Test
  void a_crashed_primary_is_started_in_place() {
    decides(Seen.leader().server(ServerState.CRASHED), "server-down", new Action.StartAsPrimary());
  }

  @Test
  void a_crashed_primary_releases_the_key_with_a_start_timeout_of_zero() {
    decides(
        Seen.leader()
            .settings(Settings.failingOverAtOnce())
            .server(ServerState.CRASHED)
            .answers("node2", false, 1000),
        "server-down",
        new Action.ReleaseLeaderKey());
  }

  private static AgentMemory failedPromotion() {
    return FailedPromotionTest.failed(AgentMemory.NONE, false);
  }

  private static AgentMemory stoppedAfterFailedPromotion() {
    AgentMemory failed = failedPromotion();
    Seen stopped = Seen.leader().server(ServerState.CRASHED).remembers(failed);
    return failed.with(MemoryUpdate.after(stopped.now()).failures());
  }

  /** PostgreSQL ends with PANIC if the last record is incomplete on a new timeline. */
  @Test
  void a_node_whose_promotion_failed_releases_the_key_and_stands_aside() {
    decides(
        Seen.leader().server(ServerState.CRASHED).remembers(failedPromotion()),
        "server-down",
        new Action.ReleaseLeaderKey());
    decides(
        Seen.replica()
            .noLeader()
            .silent("node2")
            .answers("node3", false, 1000)
            .remembers(stoppedAfterFailedPromotion()),
        "leader-race");
  }

  /** Its server may still become a primary, so releasing the key could lead to two. */
  @Test
  void a_node_whose_promotion_failed_keeps_the_key_while_its_server_runs() {
    decides(
        Seen.leader().replicaServer().remembers(failedPromotion()),
        "promotion",
        new Action.Promote());
  }

  @Test
  void a_server_that_is_down_rejoins_its_leader() {
    decides(
        Seen.replica().server(ServerState.STOPPED),
        "server-down",
        new Action.Rejoin(Optional.of(new Upstream("node2", "node2", 5432, Optional.of("node1")))));
  }

  @Test
  void a_starting_replica_follows_a_new_leader_before_its_start_ends() {
    Seen starting = Seen.replica().server(ServerState.STARTING).standbySignal();
    decides(
        starting.job(Job.Kind.REJOIN).ledBy("node3"),
        "replica-starting",
        new Action.Follow(Optional.of(new Upstream("node3", "node3", 5432, Optional.of("node1")))));
    decides(
        Seen.replica()
            .server(ServerState.STARTING)
            .standbySignal()
            .job(Job.Kind.REJOIN)
            .ledBy("node2"),
        "job-under-way");
  }

  @Test
  void a_diverged_replica_is_rewound() {
    assertThat(Seen.replica().diverged().decision().rule()).isEqualTo("log-diverged");
  }

  @Test
  void a_data_directory_of_another_cluster_ends_the_agent() {
    decides(Seen.replica().initialize("72"), "foreign-cluster", new Action.Exit(1));
  }

  @Test
  void a_primary_without_key_takes_it_back() {
    decides(Seen.leader().noLeader(), "primary-without-key", new Action.TakeLeaderKey());
  }

  @Test
  void a_stale_primary_does_not_take_the_key() {
    decides(
        Seen.leader()
            .noLeader()
            .history(
                new HistoryLine(
                    1, new dev.ordeal.names.Lsn(900), "", Optional.empty(), Optional.empty())),
        "primary-without-key",
        new Action.Demote(StopMode.IMMEDIATE, false));
  }

  @Test
  void a_primary_does_not_take_the_key_while_another_primary_answers() {
    decides(
        Seen.leader().noLeader().answers("node3", true, 2000),
        "primary-without-key",
        new Action.Demote(StopMode.IMMEDIATE, false));
  }

  @Test
  void a_restarted_agent_moves_its_key_under_its_new_lease() {
    Seen seen = Seen.leader().ledBy("node1");
    decides(seen, "lease-elsewhere", new Action.MoveLeaderKey());
  }

  /** Otherwise its server could outlive the key, since the guardian follows the new lease. */
  @Test
  void it_moves_the_key_before_it_starts_its_server() {
    Seen seen = Seen.leader().ledBy("node1").server(ServerState.CRASHED);
    decides(seen, "lease-elsewhere", new Action.MoveLeaderKey());
  }

  @Test
  void a_running_job_blocks_other_decisions() {
    decides(Seen.replica().job(Job.Kind.CLONE).noLeader(), "job-under-way");
  }

  @Test
  void a_node_without_its_required_watchdog_does_not_stand() {
    decides(
        Seen.replica().noLeader().silent("node2").answers("node3", false, 1000).watchdogFailed(),
        "leader-race");
  }

  @Test
  void a_leader_that_loses_its_required_watchdog_stops() {
    decides(
        Seen.leader().watchdogFailed(), "watchdog-missing", new Action.Demote(StopMode.FAST, true));
    decides(
        Seen.leader().noLeader().watchdogFailed(),
        "watchdog-missing",
        new Action.Demote(StopMode.FAST, false));
    decides(
        Seen.leader().server(ServerState.CRASHED).watchdogFailed(),
        "server-down",
        new Action.ReleaseLeaderKey());
  }

  @Test
  void replicas_and_paused_leaders_need_no_watchdog() {
    decides(Seen.replica().watchdogFailed(), "following");
    assertThat(Seen.leader().settings(Settings.paused()).watchdogFailed().decision().rule())
        .isEqualTo("leading");
  }

  /** The rules in order with their descriptions, one per line, for review. */
  private static String printed() {
    var text = new StringBuilder();
    for (var rule : HaPolicy.STANDING) {
      text.append("each  %-22s  %s%n".formatted(rule.name(), rule.description()));
    }
    int number = 10;
    for (var rule : HaPolicy.RULES) {
      text.append("%4d  %-22s  %s%n".formatted(number, rule.name(), rule.description()));
      number += 10;
    }
    return text.toString();
  }
}
