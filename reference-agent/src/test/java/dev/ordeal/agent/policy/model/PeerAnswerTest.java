package dev.ordeal.agent.policy.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.names.Lsn;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whether a member has enough WAL to receive the key in a switchover. */
class PeerAnswerTest {
  private static final Lsn END = Lsn.parse("0/5000028");

  private static boolean hasAll(boolean primary, int timeline, String position) {
    return new PeerAnswer(
            "node2",
            true,
            primary,
            Optional.of(Lsn.parse(position)),
            Optional.of(timeline),
            Tags.NONE,
            false,
            false,
            false,
            false,
            ClusterRecord.NONE)
        .hasAll(END, Optional.of(3));
  }

  @Test
  void a_replica_has_all_once_it_is_past_the_last_record() {
    assertThat(hasAll(false, 3, "0/50000A0")).isTrue();
    assertThat(hasAll(false, 3, "0/5000028")).isFalse();
  }

  @Test
  void a_replica_may_report_its_new_timeline_late() {
    assertThat(hasAll(false, 2, "0/50000A0")).isTrue();
  }

  @Test
  void a_position_on_an_unknown_timeline_proves_nothing() {
    var answer =
        new PeerAnswer(
            "node2",
            true,
            false,
            Optional.of(Lsn.parse("0/6000000")),
            Optional.empty(),
            Tags.NONE,
            false,
            false,
            false,
            false,
            ClusterRecord.NONE);
    assertThat(answer.hasAll(END, Optional.of(3))).isFalse();
    assertThat(answer.orTimeline(Optional.of(3)).hasAll(END, Optional.of(3))).isTrue();
  }

  @Test
  void a_manually_promoted_server_does_not_count_as_having_all_wal() {
    assertThat(hasAll(true, 4, "0/6000000")).isFalse();
    assertThat(hasAll(true, 3, "0/6000000")).as("its timeline is told late").isFalse();
    assertThat(hasAll(false, 4, "0/6000000")).as("it has crashed since").isFalse();
  }
}
