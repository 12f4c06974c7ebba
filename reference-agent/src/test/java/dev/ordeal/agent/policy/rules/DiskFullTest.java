package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.Decisions.decides;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.PeersToAsk;
import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.Settings;
import dev.ordeal.agent.policy.model.Action;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A leader with a full disk. */
class DiskFullTest {
  private static Seen full() {
    return Seen.leader().diskFull().standby("node2", "async", 1000);
  }

  @Test
  void it_asks_for_a_switchover() {
    decides(full().answers("node2", false, 1000), "disk-full", new Action.AskForSwitchover());
  }

  @Test
  void the_others_are_asked_only_then() {
    assertThat(PeersToAsk.addresses(full().now())).containsOnlyKeys("node2", "node3");
    assertThat(PeersToAsk.addresses(Seen.leader().now())).isEmpty();
  }

  /** Otherwise the two would keep switching leadership. */
  @Test
  void it_keeps_leading_if_the_other_disks_are_full_too() {
    leadsOn(full().peersFull().answers("node2", false, 1000));
  }

  @Test
  void it_keeps_leading_if_no_candidate_streams() {
    leadsOn(Seen.leader().diskFull().answers("node2", false, 1000));
  }

  @Test
  void it_keeps_leading_in_maintenance_mode() {
    leadsOn(full().settings(Settings.paused()).answers("node2", false, 1000));
  }

  @Test
  void a_due_switchover_is_not_requested_again_and_a_later_one_is_replaced() {
    Seen answered = full().answers("node2", false, 1000);
    decides(
        answered.failoverRequest(Optional.of("node1"), Optional.of("node3")),
        "handing-over",
        new Action.ClearFailover(11));
    decides(
        answered.scheduledSwitchover(Instant.parse("2026-11-25T00:00:10Z")),
        "disk-full",
        new Action.AskForSwitchover());
  }

  private static void leadsOn(Seen seen) {
    assertThat(seen.decision().rule()).isEqualTo("leading");
  }
}
