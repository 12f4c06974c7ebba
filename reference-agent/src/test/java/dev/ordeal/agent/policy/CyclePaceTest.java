package dev.ordeal.agent.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.LeaseView;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CyclePaceTest {
  private static final Duration LOOP_WAIT = DynamicSettings.DEFAULTS.timing().loopWait();

  private static Duration sleep(Seen seen, Duration demoteIn, boolean jobRunning) {
    Moment demote = Seen.NOW.plus(demoteIn);
    LeaseView lease = new LeaseView(Optional.of(Seen.LEASE), demote, demote.plus(demoteIn));
    return CyclePace.due(seen.now(), lease, jobRunning).since(Seen.NOW);
  }

  private static Duration sleep(Seen seen, Duration demoteIn) {
    return sleep(seen, demoteIn, false);
  }

  private static Duration sleep(Seen seen) {
    return sleep(seen, LOOP_WAIT.multipliedBy(2));
  }

  @Test
  void a_replica_whose_leader_is_known_sleeps_as_long_as_is_configured() {
    assertThat(sleep(Seen.replica())).isEqualTo(LOOP_WAIT);
  }

  @Test
  void a_replica_whose_leader_misses_renewals_has_short_cycles() {
    assertThat(sleep(Seen.replica().leaseLeft(Duration.ofSeconds(20)))).isEqualTo(LOOP_WAIT);
    assertThat(sleep(Seen.replica().leaseLeft(Duration.ofSeconds(19))))
        .isEqualTo(Duration.ofMillis(200));
  }

  @Test
  void a_replica_queries_a_short_lease_again_before_its_known_end() {
    Seen replica =
        Seen.replica().settings(Settings.timed(Duration.ofSeconds(2), Duration.ofSeconds(1)));
    assertThat(sleep(replica.leaseLeft(Duration.ofSeconds(1)))).isEqualTo(Duration.ofMillis(800));
    assertThat(sleep(replica.leaseLeft(Duration.ZERO))).isEqualTo(Duration.ofMillis(200));
  }

  @Test
  void a_replica_wakes_when_the_former_leader_must_have_stopped() {
    Seen led = Seen.replica().later(Duration.ofMillis(-2_950)).leaseLeft(Duration.ofSeconds(2));
    AgentMemory before = MemoryUpdate.after(led.now());
    assertThat(sleep(Seen.replica().remembers(before).noLeader().without("node2")))
        .isEqualTo(Duration.ofMillis(50));
  }

  @Test
  void a_leader_has_a_cycle_every_second() {
    assertThat(sleep(Seen.leader())).isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void without_store_or_leader_cycles_are_shorter() {
    assertThat(sleep(Seen.replica().storeUnreachable())).isEqualTo(Duration.ofMillis(300));
    assertThat(sleep(Seen.replica().noLeader())).isEqualTo(Duration.ofMillis(200));
    assertThat(sleep(Seen.replica().noLeader().storeUnreachable()))
        .isEqualTo(Duration.ofMillis(200));
  }

  @Test
  void a_primary_wakes_at_its_deadline() {
    Duration demoteIn = Duration.ofMillis(400);
    assertThat(sleep(Seen.leader(), demoteIn)).isEqualTo(demoteIn.plusMillis(5));
    assertThat(sleep(Seen.leader().replicaServer(), demoteIn)).isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void a_cycle_follows_soon_after_the_end_of_a_job() {
    Duration far = LOOP_WAIT.multipliedBy(2);
    assertThat(sleep(Seen.replica().job(Job.Kind.PROMOTE), far, true)).isEqualTo(LOOP_WAIT);
    assertThat(sleep(Seen.replica().job(Job.Kind.PROMOTE), far, false))
        .isEqualTo(Duration.ofMillis(50));
  }

  @Test
  void a_deadline_in_the_past_does_not_shorten_the_sleep() {
    assertThat(sleep(Seen.leader(), Duration.ofMillis(-6))).isEqualTo(Duration.ofSeconds(1));
  }
}
