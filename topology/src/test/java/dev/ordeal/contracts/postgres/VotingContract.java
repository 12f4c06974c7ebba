package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.agent.cycle.LivenessProbe;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.agent.postgres.process.ServerProcess;
import dev.ordeal.names.Lsn;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What fast failover needs of a server. */
public interface VotingContract extends ServerFixture {
  @Test
  default void a_disconnected_standby_reports_every_acknowledged_commit_and_confirms_no_other() {
    at(place -> {
      Node one = synchronousPair(place);
      Cluster.writes(one, 1);

      Lsn end = place.two().postgres().disconnect(LIMIT).position().orElseThrow();

      assertThat(place.two().rows()).containsExactly(1L);
      assertThat(one.write(2, LOGIN_LIMIT)).isEqualTo(Commit.UNKNOWN);
      assertThat(place.two().anotherAgent().disconnect(LIMIT).position()).contains(end);
      place.two().postgres().follow(Optional.of(one.upstream()));
      Cluster.writes(one, 3);
    });
  }

  @Test
  default void a_standby_is_not_disconnected_while_it_has_wal_to_replay() {
    at(place -> {
      Node one = synchronousPair(place);
      DelayedReplayContract.delayReplay(place, place.two());
      Cluster.writes(one, 1);
      place.world().sleep(SECOND);

      assertThatThrownBy(() -> place.two().postgres().disconnect(LOGIN_LIMIT))
          .hasMessageContaining("still replaying");

      Cluster.writes(one, 2);
    });
  }

  @Test
  default void a_standby_is_not_disconnected_while_its_startup_process_is_frozen() {
    at(place -> {
      synchronousPair(place);
      Runnable resume = place.two().freeze(ServerProcess.STARTUP);

      assertThatThrownBy(() -> place.two().postgres().disconnect(LOGIN_LIMIT))
          .hasMessageContaining("still replaying");

      resume.run();
      assertThat(place.two().postgres().disconnect(LIMIT).position()).isPresent();
    });
  }

  @Test
  default void a_probe_shows_as_activity_and_delays_no_shutdown() {
    at(place -> {
      Node one = Cluster.primary(place);
      try (LivenessProbe probe = place.two().postgres().probe(one.upstream())) {
        assertThat(probe.ask()).isEqualTo(LivenessProbe.Reply.ANSWERED);
        place.world().sleep(SECOND);
        Map<String, String> before = one.postgres().standbyActivity().orElseThrow();
        assertThat(before).containsOnlyKeys(place.two().name());
        assertThat(one.postgres().standbyActivity()).contains(before);
        assertThat(one.postgres().inspect().replication().standbys()).isEmpty();

        assertThat(probe.ask()).isEqualTo(LivenessProbe.Reply.ANSWERED);
        assertThat(one.postgres().standbyActivity().orElseThrow()).isNotEqualTo(before);

        one.postgres().stop(StopMode.FAST, LIMIT);
        assertThat(one.postgres().shutdownCheckpoint()).isPresent();
        // The first one may still read the error with which its session ended.
        probe.ask();
        assertThat(probe.ask()).isEqualTo(LivenessProbe.Reply.NONE);
      }
    });
  }

  /** Node one is the primary, and its commits wait for node two. */
  private static Node synchronousPair(Place place) {
    Node one = Cluster.primary(place);
    Cluster.replica(place, place.two(), one);
    one.postgres().inspect();
    one.postgres().configure(Settings.with(place.settings(), new TreeMap<>(), SynchronousMode.ON));
    one.postgres().setSynchronousNames(place.two().name());
    place.until(() ->
        one.postgres().inspect().replication().standbys().stream()
            .anyMatch(standby -> standby.syncState().equals("sync")));
    place.until(() -> one.postgres().inspect().replication().namesEffectiveAt().isPresent());
    return one;
  }
}
