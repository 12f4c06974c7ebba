package dev.ordeal.agent.policy.synchronous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.StandbyName;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A cluster in which every member runs this agent. */
class SynchronousPlannerTest {
  private static final String NODE2 = "\"node2 member\"";
  private static final String NODE3 = "\"node3 member\"";
  private static final Map<String, Object> MARKS =
      Map.of("agent", "reference", Member.MARKS_NAME, true);

  private static Seen leader(SynchronousMode mode, boolean strict) {
    return Seen.leader()
        .mode(mode, strict, 1)
        .published("node2", MARKS)
        .published("node3", MARKS)
        .sync("node1", Set.of("node2"), 0)
        .names(NODE2, 10);
  }

  private static Action key(int quorum, String... standbys) {
    return new Action.WriteSync(SyncState.of("node1", List.of(standbys), quorum, 3));
  }

  private static Action names(String text) {
    return new Action.SetSynchronousNames(text);
  }

  private static List<Action> next(Seen seen) {
    return SynchronousPlanner.next(seen.now());
  }

  @Test
  void a_standby_stays_in_the_key_until_its_successor_has_caught_up() {
    Seen seen = leader(SynchronousMode.ON, false).standby("node3 member", "async", 900);
    assertThat(next(seen)).containsExactly(key(1, "node2", "node3"), names(NODE3));
    assertThat(next(replacing(999))).isEmpty();
    assertThat(next(replacing(1000))).containsExactly(key(0, "node3"));
  }

  private static Seen replacing(long flushed) {
    return leader(SynchronousMode.ON, false)
        .sync("node1", Set.of("node2", "node3"), 1)
        .names(NODE3, 1000)
        .standby("node3 member", "sync", flushed);
  }

  @Test
  void a_standby_whose_member_key_has_expired_stays_if_it_is_known_to_count_votes() {
    Seen seen = leader(SynchronousMode.ON, false).standby("node3 member", "async", 900);
    var memory = MemoryUpdate.after(seen.now());
    assertThat(next(seen.without("node2"))).startsWith(key(0));
    assertThat(next(seen.remembers(memory))).startsWith(key(1, "node2", "node3"));
  }

  @Test
  void a_quorum_is_withdrawn_once_a_voter_runs_patroni() {
    assertThat(next(replacing(999).published("node2", Map.of()))).containsExactly(key(0));
  }

  @ParameterizedTest
  @EnumSource(names = {"ON", "QUORUM"})
  void strict_mode_keeps_its_last_standbys(SynchronousMode mode) {
    assertThat(next(leader(mode, true))).isEmpty();
  }

  @Test
  void the_last_standby_leaves_the_key_only_when_commits_no_longer_wait_for_it() {
    Seen seen =
        leader(SynchronousMode.ON, false)
            .tagged("node2", Map.of("nosync", true))
            .published("node2", MARKS)
            .standby("node2 member", "sync", 1000);
    assertThat(next(seen)).containsExactly(key(1, "node2"), names(""));
    assertThat(next(seen.sync("node1", Set.of("node2"), 1).namesNow(""))).isEmpty();
    assertThat(next(seen.names("", 1000))).containsExactly(key(0));
  }

  @Test
  void a_client_with_the_plain_name_of_a_member_is_not_that_member() {
    Seen seen = leader(SynchronousMode.ON, false).standby("node2", "async", 1000);
    assertThat(next(seen)).containsExactly(key(0), names(""));
  }

  @Test
  void the_name_is_marked_after_an_upgrade_of_the_standby() {
    Seen seen =
        leader(SynchronousMode.ON, false).names("node2", 10).standby("node2 member", "async", 900);
    assertThat(next(seen)).containsExactly(names(NODE2));
  }

  /** node1 was the synchronous standby of node2, and names node3 in advance. */
  private static Seen successor() {
    Seen seen =
        Seen.replica()
            .mode(SynchronousMode.ON, false, 1)
            .published("node1", MARKS)
            .published("node2", MARKS)
            .published("node3", MARKS)
            .sync("node2", Set.of("node1"), 0)
            .names(NODE3, 10);
    return seen.remembers(MemoryUpdate.after(seen.now())).noLeader().without("node2");
  }

  private static Action beforePromotion(Seen seen) {
    return SynchronousSteps.beforePromotion(seen.now()).getFirst();
  }

  @Test
  void the_former_leader_becomes_a_voter_at_a_promotion() {
    assertThat(beforePromotion(successor())).isEqualTo(key(1, "node2", "node3"));
  }

  @Test
  void no_voter_is_kept_at_a_promotion_unless_commits_wait_and_all_members_compare_timelines() {
    assertThat(beforePromotion(successor().namesNow(NODE3))).isEqualTo(key(0));
    assertThat(beforePromotion(successor().without("node3"))).isEqualTo(key(0));
    assertThat(beforePromotion(successor().referenceAgent("node3"))).isEqualTo(key(0));
    assertThat(beforePromotion(successor().sync("node1", Set.of(), 0))).isEqualTo(key(0));
    assertThat(beforePromotion(successor().sync("node4", Set.of("node1"), 0))).isEqualTo(key(0));
  }

  @Test
  void the_key_at_a_promotion_covers_names_that_are_written_but_not_loaded() {
    String none = SynchronousNames.NO_STANDBY.toString();
    assertThat(beforePromotion(successor().namesWritten(none))).isEqualTo(key(1, "node2", "node3"));
    assertThat(beforePromotion(successor().namesWritten(""))).isEqualTo(key(0));
  }

  @Test
  void long_names_stay_distinct_within_the_limit_of_postgresql() {
    String name = "n".repeat(62);
    assertThat(StandbyName.marked(name + "1"))
        .hasSize(63)
        .isNotEqualTo(StandbyName.marked(name + "2"));
  }

  @Test
  void a_nofailover_standby_votes_only_if_commits_need_it() {
    Seen seen =
        leader(SynchronousMode.QUORUM, false)
            .tagged("node3", Map.of("nofailover", true))
            .published("node3", MARKS)
            .names("ANY 1 (" + NODE2 + ")", 10)
            .standby("node3 member", "async", 1000);
    assertThat(next(seen)).endsWith(names("ANY 1 (" + NODE3 + ")"));
    assertThat(next(seen.standby("node2 member", "quorum", 900))).isEmpty();
  }
}
