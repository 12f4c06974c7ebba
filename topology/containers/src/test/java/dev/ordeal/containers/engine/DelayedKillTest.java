package dev.ordeal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class DelayedKillTest {
  /** The times of the kills in milliseconds, for a shell whose commands have this exit code. */
  private static List<Long> kills(int exitCode, BiConsumer<World, DelayedKill> afterwards) {
    List<Long> kills = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Moment start = world.monotonic();
          var kill =
              new DelayedKill(
                  world,
                  (_, _) -> new ExecAnswer(exitCode, "", ""),
                  () -> kills.add(world.monotonic().since(start).toMillis()));
          kill.begin();
          afterwards.accept(world, kill);
          world.sleep(Duration.ofSeconds(5));
          assertThat(kill.isPending()).isFalse();
        });
    return kills;
  }

  @Test
  void stopped_processes_are_killed_a_second_later() {
    assertThat(kills(0, (_, kill) -> assertThat(kill.isPending()).isTrue())).containsExactly(1000L);
  }

  @Test
  void another_operation_brings_the_kill_forward() {
    assertThat(
            kills(
                0,
                (world, kill) -> {
                  world.sleep(Duration.ofMillis(300));
                  kill.finish();
                }))
        .containsExactly(300L);
  }

  @Test
  void processes_that_cannot_be_stopped_are_killed_at_once() {
    assertThat(kills(1, (_, _) -> {})).containsExactly(0L);
  }
}
