package dev.ordeal.agent.policy.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** node1 receives timeline 2 from node2, and then node3 leads on a timeline 2. */
class TimelineOriginTest {
  private static Seen switched(Seen before) {
    return before.nextCycle(Duration.ZERO).claimed(2, 10).timeline(2).nextCycle(Duration.ZERO);
  }

  private static boolean isDuplicated(Seen seen) {
    Observation now = seen.now();
    return now.memory().server().timelineOrigin().isDuplicatedByLeader(now);
  }

  private static Seen ledByAnother(Seen seen) {
    return seen.ledBy("node3")
        .primaryOn(2, "node3")
        .upstream(Optional.of(new Upstream("node3", "node3", 5432, Optional.empty())))
        .nextCycle(Duration.ZERO);
  }

  @Test
  void a_second_primary_on_the_same_number_has_another_timeline() {
    assertThat(isDuplicated(switched(Seen.replica()).primaryOn(2, "node2"))).isFalse();
    assertThat(isDuplicated(ledByAnother(switched(Seen.replica())))).isTrue();
  }

  @Test
  void a_successor_may_still_publish_the_previous_timeline() {
    assertThat(isDuplicated(ledByAnother(switched(Seen.replica())).claimed(3, 11))).isFalse();
    assertThat(isDuplicated(ledByAnother(switched(Seen.replica())).published("node3", Map.of())))
        .as("Patroni")
        .isFalse();
  }

  @Test
  void a_leader_may_have_been_renamed() {
    assertThat(isDuplicated(ledByAnother(switched(Seen.replica())).without("node2"))).isFalse();
  }

  @Test
  void the_origin_is_unknown_unless_the_switch_was_seen_while_following_the_leader() {
    Seen started = Seen.replica().claimed(2, 10).timeline(2).nextCycle(Duration.ZERO);
    assertThat(isDuplicated(ledByAnother(started))).isFalse();

    Seen fromArchive = switched(Seen.replica().upstream(Optional.empty()));
    assertThat(isDuplicated(ledByAnother(fromArchive))).isFalse();
  }

  @Test
  void a_replica_without_the_store_may_receive_the_timeline_through_the_former_leader() {
    Observation cutOff =
        Seen.replica().nextCycle(Duration.ZERO).claimed(2, 10).timeline(2).storeUnreachable().now();
    assertThat(TimelineOrigin.after(cutOff).leader()).isEmpty();
  }

  @Test
  void a_replica_that_replays_the_wal_of_the_new_leader_is_on_its_timeline() {
    Seen advancing = ledByAnother(switched(Seen.replica())).at(2000);
    assertThat(isDuplicated(advancing)).isFalse();
    assertThat(isDuplicated(advancing.nextCycle(Duration.ZERO).nextCycle(Duration.ZERO))).isFalse();
  }
}
