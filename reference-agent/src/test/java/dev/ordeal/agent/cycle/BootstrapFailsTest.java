package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** 1: any failure of a bootstrap lets another node try. */
class BootstrapFailsTest {
  @Test
  void the_data_directory_is_moved_initialize_is_deleted_and_the_agent_ends() {
    assertThat(done("bootstrap"))
        .containsExactly(
            "bootstrap", "abandonBootstrap", "deleteInitialize", "exit 1", "no bootstrap");
  }

  @Test
  void the_same_happens_if_another_node_leads_already() {
    assertThat(done(""))
        .containsExactly(
            "bootstrap",
            "inspect",
            "writeInitialize",
            "writeConfiguration",
            "takeLeaderKey",
            "abandonBootstrap",
            "deleteInitialize",
            "exit 1",
            "could not acquire the leader key: another node is already the leader");
  }

  /**
   * The calls of a bootstrap while the leader key is held.
   *
   * @param refused the port method that fails
   */
  private static List<String> done(String refused) {
    List<String> done = new ArrayList<>();
    Function<String, Object> answers =
        method -> {
          done.add(method);
          if (method.equals(refused)) {
            throw new PortFailure.Refused("no " + method);
          }
          return method.equals("inspect") ? StandbyLeaderTest.REPLICA : false;
        };
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs = Ports.port(Dcs.class, answers);
          Postgres postgres = Ports.port(Postgres.class, answers);
          AgentParts parts = Ports.parts(world, dcs, postgres, code -> done.add("exit " + code));
          try {
            new Bootstrap(parts)
                .createCluster("node1", TimelineClaim.NONE, () -> Optional.of(LeaseId.of(7)));
          } catch (PortFailure e) {
            done.add(e.getMessage());
          }
        });
    return done;
  }
}
