package dev.ordeal.agent.policy.synchronous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SynchronousStepsTest {
  private static final Action AGAIN = new Action.WakeUp();

  private static Seen leader() {
    return Seen.leader().mode(SynchronousMode.ON, false, 1);
  }

  private static SyncState key(String... standbys) {
    return SyncState.of("node1", List.of(standbys), 0, 3);
  }

  @Test
  void the_key_is_created_first() {
    assertThat(SynchronousSteps.next(leader().now()))
        .containsExactly(new Action.WriteSync(SyncState.of("node1", Set.of(), 0, 0)), AGAIN);
  }

  @Test
  void names_come_before_the_key() {
    assertThat(
            SynchronousSteps.next(
                leader().sync("node1", Set.of(), 0).standby("node2", "async", 1000).now()))
        .containsExactly(new Action.SetSynchronousNames("node2"), AGAIN);
  }

  @Test
  void a_standby_enters_the_key_only_with_all_earlier_commits() {
    Seen seen = leader().sync("node1", Set.of(), 0).names("node2", 2000);
    assertThat(SynchronousSteps.next(seen.standby("node2", "sync", 1999).now())).isEmpty();
    Seen caughtUp = leader().sync("node1", Set.of(), 0).names("node2", 2000);
    assertThat(SynchronousSteps.next(caughtUp.standby("node2", "sync", 2000).now()))
        .containsExactly(new Action.WriteSync(key("node2")), AGAIN);
  }

  @Test
  void a_standby_does_not_enter_the_key_until_its_name_is_in_effect() {
    Seen seen = leader().sync("node1", Set.of(), 0).names("node2", 1000).namesNow("node3");
    assertThat(SynchronousSteps.next(seen.standby("node3", "sync", 1500).now())).isEmpty();
  }

  @Test
  void a_standby_that_is_a_little_ahead_does_not_replace_one_that_commits_wait_for_already() {
    Seen seen = leader().sync("node1", Set.of(), 0).names("node2", 2000);
    assertThat(
            SynchronousSteps.next(
                seen.standby("node2", "sync", 1990).standby("node3", "async", 2010).now()))
        .isEmpty();
  }

  @Test
  void a_lost_patroni_standby_is_removed_from_the_key_before_the_names() {
    Seen seen = leader().sync("node1", Set.of("node2"), 0).names("node2", 10);
    assertThat(SynchronousSteps.next(seen.standby("node3", "async", 1000).now()))
        .containsExactly(
            new Action.WriteSync(key()), new Action.SetSynchronousNames("node3"), AGAIN);
  }

  @Test
  void the_log_tells_that_the_last_standby_is_lost() {
    assertThat(leader().sync("node1", Set.of("node2"), 0).names("node2", 10).decision().reason())
        .contains("listing no standby in /sync", "commits will wait for no standby");
  }

  @Test
  void no_patroni_voter_of_a_quorum_stays_in_the_key_as_a_synchronous_standby() {
    Seen seen =
        leader().sync("node1", Set.of("node2", "node3"), 1).names("ANY 1 (node2,node3)", 10);
    assertThat(
            SynchronousSteps.next(
                seen.standby("node2", "quorum", 900).standby("node3", "quorum", 800).now()))
        .containsExactly(
            new Action.WriteSync(key()), new Action.SetSynchronousNames("node2"), AGAIN);
  }

  @Test
  void strict_mode_without_names_waits_for_a_name_that_no_client_has() {
    for (String names : List.of("", "*")) {
      Seen seen =
          Seen.leader()
              .mode(SynchronousMode.ON, true, 1)
              .sync("node1", Set.of(), 0)
              .names(names, 1);
      assertThat(SynchronousSteps.next(seen.now()))
          .containsExactly(new Action.SetSynchronousNames("\"no synchronous standby\""), AGAIN);
    }
  }

  @Test
  void when_synchronous_mode_is_turned_off_the_key_is_deleted_first() {
    assertThat(SynchronousSteps.next(Seen.leader().sync("node1", Set.of("node2"), 0).now()))
        .startsWith(new Action.DeleteSync(3));
  }

  @Test
  void a_stale_key_is_deleted_before_an_asynchronous_promotion() {
    assertThat(Seen.replica().noLeader().sync("node2", Set.of("node3"), 0).decision().actions())
        .containsExactly(
            new Action.TakeLeaderKey(), new Action.DeleteSync(3), new Action.Promote());
  }

  @Test
  void the_server_keeps_its_synchronous_names_while_the_key_exists() {
    assertThat(
            Seen.leader().sync("node1", Set.of("node2"), 0).now().serverSettings().isSynchronous())
        .isTrue();
    assertThat(Seen.leader().now().serverSettings().isSynchronous()).isFalse();
  }

  /** A standby with the tag {@code nosync} could acknowledge a commit that no voter has. */
  @Test
  void no_standby_becomes_a_voter_while_any_standby_may_acknowledge() {
    Seen seen =
        Seen.leader()
            .mode(SynchronousMode.QUORUM, true, 1)
            .sync("node1", Set.of(), 0)
            .names("ANY 1 (*)", 10)
            .standby("node2", "quorum", 1000)
            .standby("unknown", "quorum", 1000);
    assertThat(SynchronousSteps.next(seen.now()))
        .containsExactly(new Action.SetSynchronousNames("ANY 1 (node2)"), AGAIN);
    assertThat(SynchronousSteps.next(seen.sync("node1", Set.of("node2"), 0).now()))
        .containsExactly(
            new Action.WriteSync(key()), new Action.SetSynchronousNames("ANY 1 (node2)"), AGAIN);
  }

  /** node2 was away for one cycle; the names without it are about to take effect. */
  @ParameterizedTest
  @CsvSource({"ON, node2, sync", "QUORUM, ANY 1 (node2), quorum"})
  void the_key_waits_for_names_that_are_written_but_not_loaded(
      SynchronousMode mode, String names, String state) {
    Seen seen =
        Seen.leader()
            .mode(mode, false, 1)
            .sync("node1", Set.of(), 0)
            .names(names, 10)
            .standby("node2", state, 1000);
    assertThat(SynchronousSteps.next(seen.now())).startsWith(new Action.WriteSync(key("node2")));
    seen.namesWritten("");
    assertThat(SynchronousSteps.next(seen.now()))
        .containsExactly(new Action.SetSynchronousNames(""));
    seen.remembers(MemoryUpdate.after(seen.now()));
    assertThat(SynchronousSteps.next(seen.now()))
        .containsExactly(new Action.SetSynchronousNames(""));
    assertThat(SynchronousSteps.next(seen.namesNow("").now()))
        .containsExactly(new Action.SetSynchronousNames(names), AGAIN);
  }

  @Test
  void no_time_stands_in_for_a_reload_and_the_leader_says_what_it_waits_for() {
    Seen seen =
        leader().sync("node1", Set.of(), 0).namesNow("node2").standby("node2", "sync", 9000);
    for (int cycle = 1; cycle <= 3; cycle++) {
      seen.remembers(MemoryUpdate.after(seen.now())).later(Duration.ofMillis(300L * cycle));
      assertThat(SynchronousSteps.next(seen.now())).isEmpty();
    }
    assertThat(SynchronousSteps.awaited(seen.now())).isEmpty();
    assertThat(SynchronousSteps.awaited(seen.later(Duration.ofSeconds(3)).now()).orElseThrow())
        .contains("the checkpointer");
  }

  /** The WAL sender of node4 may still count, and confirm a commit together with that of node3. */
  @Test
  void no_patroni_standby_stays_in_the_key_while_one_of_several_is_replaced() {
    Seen seen =
        Seen.leader()
            .mode(SynchronousMode.ON, false, 2)
            .sync("node1", Set.of("node2", "node4"), 0)
            .names("2 (node2,node4)", 10)
            .standby("node2", "sync", 1000)
            .standby("node3", "async", 1000);
    assertThat(SynchronousSteps.next(seen.now()))
        .containsExactly(
            new Action.WriteSync(key()), new Action.SetSynchronousNames("2 (node2,node3)"), AGAIN);
  }

  @Test
  void names_are_written_and_read_as_postgresql_has_them() {
    assertThat(SynchronousNames.all(List.of("b", "a")).toString()).isEqualTo("2 (a,b)");
    assertThat(SynchronousNames.all(List.of("my-node")).toString()).isEqualTo("\"my-node\"");
    assertThat(SynchronousNames.parse("ANY 1 (\"my-node\",b)"))
        .isEqualTo(new SynchronousNames(true, 1, List.of("my-node", "b")));
    assertThat(SynchronousNames.parse("2 (a,b)").toString()).isEqualTo("2 (a,b)");
  }
}
