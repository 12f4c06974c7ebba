package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogicalSlotTaskTest {
  private static final Map<String, Object> CONFIGURATION =
      Map.of(
          "slots",
          Map.of(
              "kept",
              Map.of("type", "logical", "database", "postgres", "plugin", "test_decoding")));

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 0"})
  void slots_are_not_copied_again_while_a_restart_is_due(boolean restartIsDue, int expected) {
    var restarts = new AtomicInteger();
    Observation seen =
        Seen.replica()
            .settings(Configured.READER.read(CONFIGURATION, false))
            .wants(restartIsDue, false, false)
            .now();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres copying = Ports.port(Postgres.class, _ -> true);
          AgentParts parts = Ports.parts(world, Ports.dcs(seen.store(), _ -> true), copying);
          new LogicalSlotTask(parts, world.group("agent"), restarts::incrementAndGet).keep(seen);
          world.sleep(Duration.ofSeconds(1));
        });
    assertThat(restarts).hasValue(expected);
  }
}
