package dev.ordeal.agent.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Addressee;
import dev.ordeal.agent.policy.model.PeerAnswer;
import org.junit.jupiter.api.Test;

class PeerStatusTest {
  private static PeerAnswer replica(long received, long replayed, String lastCommit) {
    return PeerStatus.parse(
        new Addressee("main", "node2"),
        """
        {"role": "replica", "postmaster_start_time": "2026-11-24 16:31:12.763918+00:00",
         "xlog": {"received_location": %d, "replayed_location": %d, "replayed_timestamp": %s}}\
        """
            .formatted(received, replayed, lastCommit));
  }

  @Test
  void position_zero_is_unknown() {
    assertThat(replica(0, 0, "null").position()).isEmpty();
  }

  @Test
  void equal_positions_do_not_show_that_a_standby_has_streamed() {
    assertThat(replica(9, 9, "null").unreplayedWal()).isFalse();
    assertThat(replica(9, 9, "\"2026-11-24 16:31:13+00:00\"").unreplayedWal())
        .as("a commit from after its start relies on two clocks")
        .isFalse();
    assertThat(replica(10, 9, "null").unreplayedWal()).isTrue();
  }

  @Test
  void an_answer_of_another_member_does_not_count() {
    String body =
        "{\"role\": \"primary\", \"patroni\": {\"scope\": \"main\", \"name\": \"node1\"}}";
    assertThat(PeerStatus.parse(new Addressee("main", "node1"), body).primary()).isTrue();
    assertThat(PeerStatus.parse(new Addressee("main", "node2"), body).reachable()).isFalse();
    assertThat(PeerStatus.parse(new Addressee("other", "node1"), body).reachable()).isFalse();
  }
}
