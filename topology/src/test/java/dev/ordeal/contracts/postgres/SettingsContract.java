package dev.ordeal.contracts.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Postgres;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Settings of a running server, and the saved copy of the dynamic configuration. */
public interface SettingsContract extends ServerFixture {
  @Test
  default void a_pending_restart_is_reported_until_the_restart() {
    at(place -> {
      Postgres one = place.one().postgres();
      one.configure(connections(place, 120));
      one.startAsPrimary(LIMIT, () -> true);
      assertThat(one.inspect().isPrimary()).isTrue();
      assertThat(one.pendingRestart()).isEmpty();
      one.configure(connections(place, 150));
      place.until(() -> !one.pendingRestart().isEmpty());
      assertThat(one.pendingRestart())
          .isEqualTo(Map.of("max_connections", Map.of("old_value", "120", "new_value", "150")));
      one.reload(connections(place, 120));
      place.until(() -> one.pendingRestart().isEmpty());
      one.reload(connections(place, 130));
      place.until(() -> !one.pendingRestart().isEmpty());
      one.stop(StopMode.FAST, LIMIT);
      one.startAsPrimary(LIMIT, () -> true);
      assertThat(one.pendingRestart()).isEmpty();
      // The server itself reports pending restarts only after it has read its files.
      place.world().sleep(Duration.ofMillis(1_200));
      assertThat(one.inspect().isPrimary()).isTrue();
      assertThat(one.pendingRestart()).isEmpty();
    });
  }

  @Test
  default void replay_pauses_until_a_restart_if_the_primary_has_more_connections() {
    at(place -> {
      Node one = Cluster.primary(place);
      Node two = place.two();
      Cluster.replica(place, two, one);
      one.postgres().stop(StopMode.FAST, LIMIT);
      one.postgres().configure(connections(place, 400));
      one.postgres().startAsPrimary(LIMIT, () -> true);
      Cluster.writes(one, 1);

      place.until(
          () -> two.postgres().inspect().isReplica() && two.postgres().replayWaitsForRestart());
      assertThat(two.rows()).isEmpty();

      two.postgres().stop(StopMode.FAST, LIMIT);
      two.postgres().startAsReplica(Optional.of(one.upstream()), LIMIT);
      Cluster.catchesUp(place, two, one);
      assertThat(two.rows()).containsExactly(1L);
      assertThat(two.postgres().replayWaitsForRestart()).isFalse();
    });
  }

  private static DynamicSettings connections(Place place, int number) {
    var parameters = new TreeMap<>(Map.of("max_connections", Integer.toString(number)));
    return Settings.with(place.settings(), parameters, SynchronousMode.OFF);
  }

  @Test
  default void the_dynamic_configuration_is_kept_beside_the_data() {
    at(place -> {
      Node one = place.one();
      assertThat(one.postgres().keptConfiguration()).isEmpty();
      assertThat(one.postgres().keepConfiguration(Map.of("ttl", 20))).isTrue();
      assertThat(one.postgres().keepConfiguration(Map.of("ttl", 30, "pause", true))).isTrue();
      Map<String, Object> kept = Map.of("ttl", 30, "pause", true);
      assertThat(one.postgres().keptConfiguration()).contains(kept);
      assertThat(one.anotherAgent().keptConfiguration()).contains(kept);
      Cluster.primary(place);
      assertThat(one.postgres().keptConfiguration()).contains(kept);
      Node blank = place.blank();
      blank.postgres().configure(place.settings());
      blank.postgres().copyFrom(one.member());
      assertThat(blank.postgres().keptConfiguration()).contains(kept);
    });
  }
}
