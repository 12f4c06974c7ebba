package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.names.Role;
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
import org.junit.jupiter.api.Test;

/** An agent starts beside a running standby, and another node has taken the leader key. */
class InheritedPromotionTest {
  /** PostgreSQL cannot cancel the promotion that the previous agent may have requested. */
  @Test
  void a_server_that_was_guarded_is_stopped_and_stays_guarded_until_then() {
    assertThat(calls(true)).contains("stop").doesNotContain("release");
  }

  @Test
  void any_other_goes_on_and_is_guarded_against_a_promotion() {
    assertThat(calls(false)).containsSequence("release", "forbidPromotion").doesNotContain("stop");
  }

  private static List<String> calls(boolean wasGuarding) {
    List<String> calls = new ArrayList<>();
    Server blank = Blank.server(ServerState.RUNNING);
    var standby =
        new Server(
            ServerState.RUNNING,
            Optional.of(Role.REPLICA),
            new Server.Data(Server.DataDirectory.VALID, Optional.empty(), false, true, false),
            blank.wal(),
            blank.replication());
    GuardianControl guard =
        Ports.port(GuardianControl.class, method -> calls.add(method) && wasGuarding);
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres =
              Ports.port(Postgres.class, call -> server(world, call, standby, calls));
          TaskGroup group = world.group("agent");
          Dcs dcs = Ports.dcs(Views.ledBy("node2", LeaseId.of(8)), _ -> true);
          new Agent(Ports.guarded(Ports.parts(world, dcs, postgres), guard), group).start();
          world.sleep(Duration.ofSeconds(1));
          group.kill();
        });
    return calls;
  }

  private static Object server(World world, String method, Server standby, List<String> calls) {
    return switch (method) {
      case "inspect" -> standby;
      case "status", "keptConfiguration", "process", "compareWal", "isLeftBehind" ->
          Optional.empty();
      case "pendingRestart" -> Map.of();
      case "keepSlots" -> new TreeMap<>();
      case "stop" -> {
        calls.add(method);
        world.sleep(Duration.ofMinutes(1));
        yield true;
      }
      default -> false;
    };
  }
}
