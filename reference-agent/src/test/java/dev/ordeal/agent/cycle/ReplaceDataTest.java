package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplaceDataTest {
  @ParameterizedTest
  @CsvSource({
    "true, SET_ASIDE, stop copyBeside startAsReplica",
    "true, MAY_BE_DELETED_FIRST, stop copyBeside startAsReplica",
    "false, MAY_BE_DELETED_FIRST, stop copyFrom startAsReplica",
    "false, DELETED_AFTERWARDS, refused",
    "false, SET_ASIDE, refused"
  })
  void a_replica_keeps_running_if_there_is_no_room_for_a_copy(
      boolean room, Action.ReplaceData.Old old, String expected) {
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
          new JobRunner(world, world.group("jobs"), world.mailbox(), parts.log())
              .begin(
                  Job.Kind.CLONE,
                  "bootstrap",
                  job -> {
                    try {
                      jobs.replaceData(job, seen, new Action.ReplaceData(copy, old));
                    } catch (PortFailure.Refused e) {
                      calls.add("refused");
                    }
                  });
          world.sleep(Duration.ofSeconds(1));
        });
    assertThat(String.join(" ", calls)).isEqualTo(expected);
  }
}
