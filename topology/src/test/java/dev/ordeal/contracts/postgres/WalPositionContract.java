package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.names.Lsn;
import org.junit.jupiter.api.Test;

/** Finding the end of a standby's WAL in its segments, which only {@link RealServers} have. */
interface WalPositionContract extends ServerFixture {
  /** Each step ends the WAL in another way; the standby replays none of it. */
  @Test
  default void a_restarted_standby_reports_wal_that_it_has_not_replayed() {
    at(place -> {
      RealNode one = (RealNode) Cluster.primary(place);
      RealNode two = (RealNode) place.two();
      Cluster.replica(place, two, one);
      DelayedReplayContract.delayReplay(place, two);
      Cluster.writes(one, 1);
      one.run(
          "INSERT INTO contract SELECT 2 FROM generate_series(1, 1000)",
          "SELECT pg_switch_wal()",
          "SELECT pg_logical_emit_message(true, 'longer than a segment', repeat('x', 17000000))",
          "SELECT pg_switch_wal()");
      Lsn received = DelayedReplayContract.receivedAll(place, two, one);
      one.kill();
      DelayedReplayContract.restartAlone(place, two);

      Server restarted = two.postgres().inspect();
      assertThat(restarted.wal().position()).contains(received);
      assertThat(restarted.wal().replayed().orElseThrow()).isLessThan(received);
      assertThat(two.anotherAgent().status().orElseThrow().wal().received()).contains(received);
      two.postgres().promote(2);
      assertThat(two.postgres().timelineHistory().getLast().at()).isEqualTo(received);
      assertThat(two.rows()).hasSize(1001);
    });
  }
}
