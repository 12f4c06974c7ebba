package dev.ordeal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.world.RealWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AbandonedDisksTest {
  private final List<String> calls = new ArrayList<>();
  private final RecordedEngine engine = new RecordedEngine(calls::add);
  private final AbandonedDisks disks = new AbandonedDisks(engine.engine(), RealWorld.of(1));

  @Test
  void a_disk_that_stays_frozen_is_reported() {
    engine.exitWith(1, "fsfreeze: /disk: unfreeze failed: Operation not permitted\n");

    assertThatThrownBy(() -> disks.thaw("node1-data", "thaw", Map.of()))
        .isInstanceOf(EnvironmentFailed.class)
        .hasMessageContainingAll("node1-data", "Operation not permitted");
    assertThat(calls.getLast()).startsWith("removeContainer");
  }

  @Test
  void a_disk_that_is_not_frozen_needs_no_thaw() {
    engine.exitWith(1, "fsfreeze: /disk: unfreeze failed: Invalid argument\n");

    disks.thaw("node1-data", "thaw", Map.of());

    assertThat(calls).anyMatch(call -> call.endsWith("fsfreeze --unfreeze /disk"));
  }
}
