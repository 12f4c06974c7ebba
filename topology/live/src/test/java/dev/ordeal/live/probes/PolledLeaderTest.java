package dev.ordeal.live.probes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.names.NodeName;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PolledLeaderTest {
  private static final Optional<NodeName> NOBODY = Optional.empty();
  private static final Optional<NodeName> LEFT = Optional.of(new NodeName("left"));
  private static final Optional<NodeName> RIGHT = Optional.of(new NodeName("right"));

  @Test
  void a_leader_is_reported_once_and_never_passes_its_key_on_directly() {
    var leader = new PolledLeader();

    assertThat(leader.seen(NOBODY)).containsExactly(new LeaderKey(NOBODY, 1));
    assertThat(leader.seen(LEFT)).containsExactly(new LeaderKey(LEFT, 2));
    assertThat(leader.seen(LEFT)).isEmpty();
    assertThat(leader.seen(RIGHT))
        .containsExactly(new LeaderKey(NOBODY, 3), new LeaderKey(RIGHT, 4));
    assertThat(leader.seen(NOBODY)).containsExactly(new LeaderKey(NOBODY, 5));
  }
}
