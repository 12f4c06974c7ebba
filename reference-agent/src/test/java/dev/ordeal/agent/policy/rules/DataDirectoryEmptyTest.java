package dev.ordeal.agent.policy.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Decisions;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation.CopyOf;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataDirectoryEmptyTest {
  private static void decides(Seen seen, Action... actions) {
    Decisions.decides(seen, "data-directory-empty", actions);
  }

  @Test
  void an_empty_node_copies_the_leader() {
    Decision decision = Seen.replica().emptyData().decision();
    assertThat(decision.rule()).isEqualTo("data-directory-empty");
    assertThat(decision.actions()).singleElement().isInstanceOf(Action.Clone.class);
  }

  @Test
  void a_copy_comes_from_a_clonefrom_member_unless_the_leader_is_requested() {
    Seen seen = Seen.replica().offersItself("node3");
    assertThat(copied(seen.wantsCopy(CopyOf.ANY_MEMBER))).isEqualTo("node3");
    assertThat(copied(seen.wantsCopy(CopyOf.LEADER))).isEqualTo("node2");
    assertThat(clone(seen.wantsCopy(CopyOf.ANY_MEMBER)).baseBackup()).isFalse();
    assertThat(clone(seen.wantsCopy(CopyOf.LEADER)).baseBackup()).isTrue();
  }

  private static String copied(Seen seen) {
    return clone(seen).source().name();
  }

  private static Action.Clone clone(Seen seen) {
    return (Action.Clone) seen.decision().actions().getFirst();
  }

  @Test
  void a_node_bootstraps_an_empty_cluster_only_if_configured() {
    Seen seen = Seen.replica().newCluster().emptyData().noLeader().uninitialized();
    decides(seen);
    decides(
        seen.wants(false, false, true), new Action.CreateInitialize(""), new Action.Bootstrap());
  }

  @Test
  void only_the_node_that_claimed_the_bootstrap_continues_it() {
    Seen seen = Seen.replica().newCluster().emptyData().noLeader().wants(false, false, true);
    decides(seen.bootstrapClaimedBy(seen.now().me()), new Action.Bootstrap());
    decides(seen.bootstrapClaimedBy("another"));
  }

  /** Otherwise the bootstrap would fail after its claim, which excludes all other members. */
  @Test
  void a_node_without_a_lease_does_not_claim_the_bootstrap() {
    Seen seen = Seen.replica().emptyData().noLeader().uninitialized().wants(false, false, true);
    decides(seen.withoutLease());
  }

  @Test
  void a_node_without_its_required_watchdog_does_not_bootstrap() {
    decides(
        Seen.replica()
            .uninitialized()
            .noLeader()
            .emptyData()
            .wants(false, false, true)
            .watchdogFailed());
  }

  /** From a backup, for instance; but not while a member bootstraps the cluster. */
  @Test
  void without_a_leader_a_copy_comes_from_a_method_that_needs_none() {
    Seen seen = Seen.replica().emptyData().noLeader();
    decides(seen);
    decides(seen.restores(), new Action.Clone(Member.unknown("a backup"), Optional.empty()));
    decides(Seen.replica().emptyData().noLeader().initialize("").restores());
  }

  @Test
  void data_left_by_an_interrupted_copy_or_rewind_are_copied_again() {
    Decision decision = Seen.replica().unfinishedData().decision();
    assertThat(decision.rule()).isEqualTo("data-directory-empty");
    assertThat(decision.actions()).singleElement().isInstanceOf(Action.Clone.class);
  }

  @Test
  void unfinished_data_are_never_started() {
    decides(Seen.replica().unfinishedData().noLeader());
    decides(Seen.replica().unfinishedData().noLeader().silent("node2").silent("node3"));
    decides(Seen.leader().unfinishedData(), new Action.ReleaseLeaderKey());
  }

  @Test
  void unfinished_data_do_not_become_a_new_cluster() {
    Seen seen = Seen.replica().unfinishedData().noLeader().uninitialized();
    decides(seen.wants(false, false, true));
  }

  @Test
  void in_maintenance_mode_a_node_without_data_reports_the_reason() {
    Seen paused = Seen.replica().settings(Settings.paused());
    assertThat(paused.emptyData().decision().reason()).isEqualTo("PAUSE: data directory is empty");
    assertThat(paused.unfinishedData().decision().reason()).contains("interrupted clone or rewind");
  }

  @Test
  void no_cluster_is_bootstrapped_beside_a_member_that_has_data() {
    Seen seen = Seen.replica().emptyData().noLeader().uninitialized().wants(false, false, true);
    decides(seen);
    decides(seen.without("node2").without("node3").answers("node3", false, 1000));
  }
}
