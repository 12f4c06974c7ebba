package dev.ordeal.agent.policy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Observation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SlotRetentionTest {
  private static final Duration KEEP = DynamicSettings.DEFAULTS.slots().memberTtl();

  private static SlotRetention after(SlotRetention before, Seen seen) {
    return before.after(seen.now());
  }

  private static Iterable<String> absent(SlotRetention retention, Seen seen) {
    return retention.absent(seen.now().store(), "node1");
  }

  @Test
  void without_absent_members_no_slot_is_retained() {
    Seen all = Seen.leader();
    assertThat(absent(after(SlotRetention.UNKNOWN, all), all)).isEmpty();
  }

  /** The next leader retains this leader's slot while this node is absent. */
  @Test
  void all_members_are_published_but_for_permanent_ones() {
    Observation seen = Seen.leader().without("node3").now();
    SlotRetention retention = SlotRetention.UNKNOWN.after(Seen.leader().now());
    assertThat(retention.published(seen)).containsExactly("node1", "node2", "node3");
  }

  @Test
  void the_slot_of_an_absent_member_is_kept_for_member_slots_ttl() {
    SlotRetention before = after(SlotRetention.UNKNOWN, Seen.leader());
    Seen soon = Seen.leader().without("node3").later(KEEP.minusSeconds(1));
    SlotRetention then = after(before, soon);
    assertThat(absent(then, soon)).containsExactly("node3");
    Seen late = Seen.leader().without("node3").later(KEEP);
    assertThat(absent(after(then, late), late)).isEmpty();
  }

  @Test
  void the_time_starts_again_whenever_the_member_is_seen() {
    SlotRetention before = after(SlotRetention.UNKNOWN, Seen.leader());
    SlotRetention seenAgain = after(before, Seen.leader().later(KEEP.minusSeconds(1)));
    Seen late = Seen.leader().without("node3").later(KEEP.plusSeconds(10));
    assertThat(absent(after(seenAgain, late), late)).containsExactly("node3");
  }

  @Test
  void a_new_leader_keeps_the_slots_that_the_previous_one_retained() {
    SlotRetention asReplica = after(SlotRetention.UNKNOWN, Seen.replica().retaining("node4"));
    Seen leading = Seen.leader().later(KEEP.minusSeconds(1));
    assertThat(absent(after(asReplica, leading), leading)).containsExactly("node4");
    Seen restarted = Seen.leader().retaining("node4");
    assertThat(absent(after(SlotRetention.UNKNOWN, restarted), restarted)).containsExactly("node4");
  }

  /** A leader reads only what it wrote itself. */
  @Test
  void a_leader_does_not_extend_the_time_by_its_own_entries() {
    SlotRetention before = after(SlotRetention.UNKNOWN, Seen.leader().retaining("node4"));
    Seen late = Seen.leader().retaining("node4").later(KEEP);
    assertThat(absent(after(before, late), late)).isEmpty();
  }
}
