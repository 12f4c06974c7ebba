package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.names.Lsn;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SlotPositionsTest {
  private static final SortedMap<String, Lsn> SLOTS =
      new TreeMap<>(Map.of("node2", new Lsn(100), "orders", new Lsn(200)));

  private static Seen leader() {
    return Seen.leader()
        .mode(SynchronousMode.ON, false, 1)
        .published("node2", Map.of(Member.MARKS_NAME, true));
  }

  @Test
  void a_member_that_streams_has_the_position_that_it_has_flushed() {
    Seen seen = leader().standby("node2 member", "sync", 150);
    assertThat(SlotPositions.of(seen.now(), SLOTS)).containsEntry("node2", new Lsn(150));
  }

  @Test
  void another_receiver_with_the_name_of_a_member_or_slot_advances_no_slot() {
    Seen seen = leader().standby("node2", "async", 900).standby("orders", "async", 900);
    assertThat(SlotPositions.of(seen.now(), SLOTS)).containsAllEntriesOf(SLOTS);
  }
}
