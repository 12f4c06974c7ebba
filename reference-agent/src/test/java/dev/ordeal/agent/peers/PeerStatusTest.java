package dev.ordeal.agent.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Addressee;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.PeerAnswer.Streamed;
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
    assertThat(replica(9, 9, "null").streamed()).isEqualTo(Streamed.UNKNOWN);
    assertThat(replica(9, 9, "\"soon\"").streamed()).isEqualTo(Streamed.UNKNOWN);
    assertThat(replica(9, 9, "\"2026-11-24 17:31:11+01:00\"").streamed())
        .isEqualTo(Streamed.UNKNOWN);
    assertThat(replica(9, 9, "\"2026-11-24 16:31:13+00:00\"").streamed())
        .isEqualTo(Streamed.REPLAYED_NEWER_COMMIT);
    assertThat(replica(10, 9, "null").streamed()).isEqualTo(Streamed.RECEIVED_MORE_THAN_REPLAYED);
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
