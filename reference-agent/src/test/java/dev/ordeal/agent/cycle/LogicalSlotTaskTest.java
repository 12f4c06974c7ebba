package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LogicalSlotTaskTest {
  private static final Map<String, Object> CONFIGURATION =
      Map.of(
          "slots",
          Map.of(
              "kept",
              Map.of("type", "logical", "database", "postgres", "plugin", "test_decoding")));

  @Test
  void slots_are_not_copied_again_while_a_restart_is_due() {
    assertThat(restartsAfter(replica(false))).isEqualTo(1);
    assertThat(restartsAfter(replica(true))).isZero();
  }

  @Test
  void an_observation_made_during_the_copy_causes_no_second_one() {
    assertThat(restartsAfter(replica(false), replica(false), replica(true))).isEqualTo(1);
  }

  @Test
  void slots_that_are_still_missing_after_the_restart_are_copied_again() {
    assertThat(restartsAfter(replica(false), replica(true), replica(false))).isEqualTo(2);
  }

  private static Observation replica(boolean restartIsDue) {
    return Seen.replica()
        .settings(Configured.READER.read(CONFIGURATION, false))
        .wants(restartIsDue, false, false)
        .now();
  }

  /** One cycle for each observation, on a replica whose slots are always missing. */
  private static int restartsAfter(Observation... cycles) {
    var restarts = new AtomicInteger();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres copying = Ports.port(Postgres.class, _ -> true);
          AgentParts parts = Ports.parts(world, Ports.dcs(cycles[0].store(), _ -> true), copying);
          var task = new LogicalSlotTask(parts, world.group("agent"), restarts::incrementAndGet);
          for (Observation seen : cycles) {
            task.keep(seen);
            world.sleep(Duration.ofSeconds(1));
          }
        });
    return restarts.get();
  }
}
