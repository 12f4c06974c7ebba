package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.WalComparison.CONTINUES;
import static dev.ordeal.agent.policy.model.WalComparison.DIVERGED;
import static dev.ordeal.agent.policy.model.WalComparison.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.names.Lsn;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KnownDivergenceTest {
  private final KnownDivergence divergence = new KnownDivergence();

  private static Server.Wal wal(int timeline, long replayed) {
    Optional<Lsn> position = Optional.of(new Lsn(replayed));
    return new Server.Wal(Optional.of(timeline), position, position, position);
  }

  @Test
  void it_stands_between_two_comparisons() {
    assertThat(divergence.holds(UNKNOWN, wal(2, 100))).isFalse();
    assertThat(divergence.holds(DIVERGED, wal(2, 100))).isTrue();
    assertThat(divergence.holds(UNKNOWN, wal(2, 100))).isTrue();
  }

  @Test
  void a_rewind_or_a_copy_ends_it() {
    divergence.holds(DIVERGED, wal(2, 100));

    assertThat(divergence.holds(UNKNOWN, wal(3, 100))).isFalse();
    assertThat(divergence.holds(UNKNOWN, wal(2, 150))).isFalse();
  }

  @Test
  void a_leader_that_continues_the_wal_ends_it() {
    divergence.holds(DIVERGED, wal(2, 100));

    assertThat(divergence.holds(CONTINUES, wal(2, 100))).isFalse();
    assertThat(divergence.holds(UNKNOWN, wal(2, 100))).isFalse();
  }
}
