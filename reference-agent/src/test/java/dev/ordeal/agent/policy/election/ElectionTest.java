package dev.ordeal.agent.policy.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ElectionTest {
  private static final long FAR_BEHIND = -2_000_000;

  private static String objection(Seen seen) {
    return Election.objection(seen.now()).orElse("");
  }

  private static Seen lagging(SynchronousMode mode) {
    return Seen.replica().mode(mode, false, 1).noLeader().at(FAR_BEHIND);
  }

  @Test
  void the_lag_limit_does_not_apply_to_a_synchronous_standby() {
    assertThat(objection(lagging(SynchronousMode.ON).sync("node2", Set.of("node1"), 0))).isEmpty();
  }

  @Test
  void the_lag_limit_applies_if_commits_may_not_have_waited() {
    Seen listed = lagging(SynchronousMode.OFF).sync("node2", Set.of("node1"), 0);

    assertThat(objection(lagging(SynchronousMode.ON))).contains("maximum replication lag");
    assertThat(objection(listed)).contains("maximum replication lag");
    assertThat(objection(listed.settings(Settings.replacing(-1, "local"))))
        .contains("maximum replication lag");
  }

  @Test
  void a_voter_beyond_the_lag_limit_still_needs_the_votes() {
    Seen seen =
        lagging(SynchronousMode.QUORUM).sync("node2", Set.of("node1", "node3"), 1).silent("node3");

    assertThat(objection(seen)).contains("not enough votes");
  }

  @Test
  void a_failing_leader_counts_on_a_lagging_synchronous_standby_unless_it_runs_patroni() {
    Seen seen =
        Seen.leader()
            .mode(SynchronousMode.ON, false, 1)
            .sync("node1", Set.of("node2"), 0)
            .answers("node2", false, FAR_BEHIND);

    assertThat(Eligibility.anotherCouldLead(seen.now())).isFalse();
    assertThat(Eligibility.anotherCouldLead(seen.referenceAgent("node2").now())).isTrue();
  }

  @Test
  void a_node_that_is_ahead_is_not_waited_for_if_its_required_watchdog_has_failed() {
    Seen seen = Seen.replica().noLeader();

    assertThat(objection(seen.answers("node3", false, 2000))).contains("node3 is ahead");
    assertThat(objection(seen.peersWithoutWatchdog().answers("node3", false, 2000))).isEmpty();
  }

  @Test
  void after_its_successor_has_failed_a_former_leader_does_not_wait_for_a_standby_behind_it() {
    Seen seen =
        Seen.replica()
            .mode(SynchronousMode.ON, false, 2)
            .noLeader()
            .failoverRequest(Optional.of("node1"), Optional.empty())
            .silent("node2")
            .answers("node3", false, 999);

    assertThat(objection(seen.sync("node1", Set.of("node2", "node3"), 0)))
        .contains("another node is eligible");
    assertThat(objection(seen.sync("node2", Set.of("node1", "node3"), 0))).isEmpty();
  }

  private static Seen besideSilent(String name, int priority) {
    return Seen.replica()
        .noLeader()
        .tagged(name, Map.of("failover_priority", priority))
        .silent(name);
  }

  @Test
  void a_silent_member_with_a_higher_priority_is_asked_again_for_two_seconds() {
    Seen seen = besideSilent("node3", 2);
    assertThat(objection(seen)).contains("node3 has a higher priority");

    var earlier = MemoryUpdate.after(seen.later(Duration.ofSeconds(-2)).now());
    assertThat(objection(besideSilent("node3", 2).remembers(earlier))).isEmpty();
  }

  @Test
  void other_silent_members_delay_no_election() {
    assertThat(objection(besideSilent("node3", 1))).isEmpty();
    assertThat(objection(besideSilent("node3", 2).without("node3"))).isEmpty();
    Seen formerLeader =
        besideSilent("node3", 2)
            .mode(SynchronousMode.ON, false, 1)
            .sync("node3", Set.of("node1"), 0);
    assertThat(objection(formerLeader)).isEmpty();
  }
}
