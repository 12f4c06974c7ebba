package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplaceDataTest {
  @ParameterizedTest
  @CsvSource({
    "true, true, stop copyBeside startAsReplica",
    "true, false, stop copyBeside startAsReplica",
    "false, true, stop copyFrom startAsReplica",
    "false, false, refused"
  })
  void the_last_replica_keeps_running_if_there_is_no_room_for_a_copy(
      boolean room, boolean mayErase, String expected) {
    List<String> calls = new ArrayList<>();
    Postgres postgres =
        Ports.port(
            Postgres.class,
            method ->
                switch (method) {
                  case "canCopyBeside" -> room;
                  case "process" -> Optional.of(1L);
                  default -> calls.add(method);
                });
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          AgentParts parts =
              Ports.parts(
                  world,
                  (_, _) -> DynamicSettings.DEFAULTS,
                  Ports.dcs(StoreView.EMPTY, _ -> true),
                  postgres);
          var jobs =
              new ServerJobs(
                  parts, world.group("agent"), new CycleChannel(), CycleParts.NO_LISTENER);
          var copy = new Action.Clone(Member.unknown("node2"), Optional.empty());
          Observation seen = Seen.replica().now();
          try {
            jobs.replaceData(seen, new Action.ReplaceData(copy, mayErase));
          } catch (PortFailure.Refused e) {
            calls.add("refused");
          }
        });
    assertThat(String.join(" ", calls)).isEqualTo(expected);
  }
}
