package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Policy;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader writes a configuration file to a disk that hangs. */
class HungWriteTest {
  private static final StoreView STORE = Views.inFailsafeMode("node1", Map.of(), List.of());
  private static final Policy POLICY =
      _ -> new Decision("leading", "", List.of(new Action.SetSynchronousNames("node2")));

  private final List<String> calls = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"reload", "keepConfiguration", "setSynchronousNames"})
  void it_keeps_its_lease_and_does_not_repeat_the_write(String hanging) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs =
              Ports.port(
                  Dcs.class,
                  method ->
                      switch (method) {
                        case "read" -> STORE;
                        case "grantLease" -> LeaseId.of(7);
                        default -> calls.add(method);
                      });
          Postgres postgres = Ports.port(Postgres.class, call -> server(world, call, hanging));
          TaskGroup group = world.group("agent");
          var agent = new Agent(Ports.parts(world, POLICY, dcs, postgres), group);
          agent.start();
          agent.requests().reload();
          world.sleep(Duration.ofMinutes(1));
          assertThat(calls).containsOnlyOnce(hanging);
          calls.clear();
          world.sleep(Duration.ofSeconds(10));
          group.kill();
        });
    assertThat(calls).contains("renewLease");
  }

  private Object server(World world, String method, String hanging) {
    calls.add(method);
    if (method.equals(hanging)) {
      world.sleep(Duration.ofHours(1));
    }
    return switch (method) {
      case "inspect" -> Blank.primary(Blank.server(ServerState.RUNNING));
      case "status", "keptConfiguration", "process" -> Optional.empty();
      case "pendingRestart" -> Map.of();
      case "keepSlots" -> new TreeMap<>();
      default -> false;
    };
  }
}
