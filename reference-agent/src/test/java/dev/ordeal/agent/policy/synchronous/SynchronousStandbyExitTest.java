package dev.ordeal.agent.policy.synchronous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.MemoryUpdate;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Observation.CopyOf;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SynchronousStandbyExitTest {
  private static final Duration PATIENCE =
      SynchronousStandbyExit.timeout(DynamicSettings.DEFAULTS.timing());

  /** node1, for which the commits of node2 wait. */
  private static Seen synchronousStandby() {
    return Seen.replica().mode(SynchronousMode.ON, false, 1).sync("node2", Set.of("node1"), 0);
  }

  private static boolean restartsNow(Seen seen) {
    Decision decision = seen.wants(true, false, false).decision();
    assertThat(decision.rule()).isEqualTo("restart-wanted");
    return !decision.actions().isEmpty();
  }

  @Test
  void a_synchronous_standby_waits_to_be_released() {
    assertThat(restartsNow(synchronousStandby())).isFalse();
    assertThat(restartsNow(synchronousStandby().sync("node2", Set.of("node3"), 0))).isTrue();
  }

  @Test
  void a_voter_of_a_quorum_waits_too() {
    Seen voter =
        Seen.replica()
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node2", Set.of("node1", "node3"), 1);
    assertThat(restartsNow(voter)).isFalse();
  }

  @Test
  void it_waits_for_two_times_loop_wait_and_no_longer() {
    assertThat(restartsNow(synchronousStandby().leavingFor(PATIENCE.minusMillis(1)))).isFalse();
    assertThat(restartsNow(synchronousStandby().leavingFor(PATIENCE))).isTrue();
  }

  @Test
  void in_strict_mode_it_waits_only_for_a_successor() {
    Seen strict = synchronousStandby().mode(SynchronousMode.ON, true, 1);
    assertThat(restartsNow(strict)).isFalse();
    assertThat(restartsNow(strict.without("node3"))).isTrue();
  }

  @Test
  void it_does_not_wait_without_a_leader() {
    assertThat(restartsNow(synchronousStandby().noLeader())).isTrue();
  }

  @Test
  void a_leader_does_not_wait_for_itself() {
    Seen leader =
        Seen.leader().mode(SynchronousMode.ON, false, 1).sync("node1", Set.of("node2"), 0);
    assertThat(restartsNow(leader)).isTrue();
  }

  @Test
  void without_synchronous_mode_there_is_nothing_to_wait_for() {
    assertThat(restartsNow(Seen.replica().sync("node2", Set.of("node1"), 0))).isTrue();
  }

  @Test
  void a_leaving_standby_publishes_nosync_until_its_server_is_back() {
    Map<String, Object> leaving = Map.of("nosync", true);
    assertThat(tags(synchronousStandby().wants(true, false, false))).isEqualTo(leaving);
    assertThat(tags(synchronousStandby().job(Job.Kind.RESTART))).isEqualTo(leaving);
    assertThat(tags(synchronousStandby().wantsToStop())).isEqualTo(leaving);
    assertThat(tags(synchronousStandby())).isEmpty();
    assertThat(tags(synchronousStandby().job(Job.Kind.REJOIN))).isEmpty();
    assertThat(tags(Seen.leader().wants(true, false, false))).isEmpty();
  }

  @Test
  void a_priority_of_its_own_is_published_as_none() {
    Map<String, Object> own = Map.of("sync_priority", 3, "zone", "a");
    assertThat(tags(synchronousStandby().tagged(own).wantsToStop()))
        .isEqualTo(Map.of("sync_priority", 0, "nosync", true, "zone", "a"));
  }

  @Test
  void since_when_it_leaves_is_remembered_until_it_has_left() {
    Seen leaving = synchronousStandby().wantsToStop();
    assertThat(MemoryUpdate.after(leaving.now()).synchronous().leavingSince()).contains(Seen.NOW);
    Seen still = leaving.leavingFor(Duration.ofSeconds(3));
    assertThat(MemoryUpdate.after(still.now()).synchronous().leavingSince())
        .contains(Seen.NOW.minus(Duration.ofSeconds(3)));
    Seen stays = synchronousStandby().leavingFor(Duration.ofSeconds(3));
    assertThat(MemoryUpdate.after(stays.now()).synchronous().leavingSince()).isEmpty();
  }

  private static Map<String, Object> tags(Seen seen) {
    return SynchronousStandbyExit.tags(seen.now());
  }

  private static List<Function<Seen, Seen>> reasonsForCopy() {
    return List.of(seen -> seen.wantsCopy(CopyOf.ANY_MEMBER), Seen::emptyData);
  }

  @ParameterizedTest
  @MethodSource("reasonsForCopy")
  void another_replica_is_copied_only_after_the_release(Function<Seen, Seen> needsCopy) {
    Seen seen = needsCopy.apply(synchronousStandby().offersItself("node3"));
    assertThat(seen.decision().actions()).isEmpty();
    assertThat(MemoryUpdate.after(seen.now()).synchronous().leavingSince()).contains(Seen.NOW);
    assertThat(copy(seen.sync("node2", Set.of("node3"), 0))).isEqualTo("node3 by any method");
  }

  @ParameterizedTest
  @MethodSource("reasonsForCopy")
  void a_standby_that_is_not_released_takes_a_base_backup_of_the_leader(
      Function<Seen, Seen> needsCopy) {
    Seen seen = needsCopy.apply(synchronousStandby().offersItself("node3"));
    assertThat(copy(seen.leavingFor(PATIENCE))).isEqualTo("node2 by pg_basebackup");
  }

  @Test
  void a_requested_base_backup_of_the_leader_does_not_wait() {
    assertThat(copy(synchronousStandby().wantsCopy(CopyOf.LEADER)))
        .isEqualTo("node2 by pg_basebackup");
  }

  @Test
  void no_backup_is_restored_while_the_key_counts_on_this_node() {
    Seen seen = synchronousStandby().emptyData().noLeader().restores();
    assertThat(seen.decision().reason()).contains("delete that key");
    assertThat(seen.sync("node1", Set.of("node2"), 0).decision().actions()).isEmpty();
    assertThat(copy(seen.sync("node1", Set.of(), 0))).startsWith("a backup");
    assertThat(copy(seen.sync("node2", Set.of("node3"), 0))).startsWith("a backup");
  }

  private static String copy(Seen seen) {
    Action.Clone clone = (Action.Clone) seen.decision().actions().getFirst();
    return clone.source().name() + (clone.baseBackup() ? " by pg_basebackup" : " by any method");
  }
}
