package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class HungCycleTest {
  /** Otherwise the candidates would wait for it until its disk works again. */
  @Test
  void a_node_stops_calling_itself_a_primary_once_its_server_has_been_killed() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var mayRun = new AtomicBoolean(true);
          TaskGroup group = world.group("agent");
          var requests =
              new AgentRequests(
                  Ports.parts(
                      world,
                      Ports.port(Dcs.class, _ -> false),
                      Ports.port(Postgres.class, _ -> mayRun.get())),
                  new CycleChannel(),
                  new JobRunner(world, group, world.mailbox(), Ports.log()),
                  new PendingRequests(),
                  world.mailbox(),
                  group);
          requests.primary();
          world.sleep(Duration.ofMinutes(1));
          assertThat(requests.snapshot().role()).isEqualTo(MemberRole.PRIMARY);
          mayRun.set(false);
          assertThat(requests.snapshot().role()).isEqualTo(MemberRole.DEMOTED);
        });
  }
}
