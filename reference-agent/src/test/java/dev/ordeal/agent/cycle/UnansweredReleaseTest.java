package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** After an unanswered release the key may become free at any time. */
class UnansweredReleaseTest {
  private static final Decision RELEASE =
      new Decision("not-promoted", "", List.of(new Action.ReleaseLeaderKey()));
  private static final Decision PROMOTE =
      new Decision("promotion", "", List.of(new Action.Promote()));

  /** The calls that rewrite the key or promote the server. */
  private static List<String> promoted(boolean released, boolean keyIsMine) {
    List<String> done = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs =
              Ports.dcs(
                  Views.ledBy("node1"),
                  method ->
                      switch (method) {
                        case "releaseLeaderKey" -> throw new PortFailure.Unavailable("no answer");
                        case "moveLeaderKey" -> {
                          done.add(method);
                          yield keyIsMine;
                        }
                        default -> true;
                      });
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method ->
                      switch (method) {
                        case "inspect" -> Blank.server(ServerState.RUNNING);
                        case "removeFragments" -> List.of();
                        case "keepSlots" -> new TreeMap<String, Lsn>();
                        case "promote" -> done.add(method);
                        default -> false;
                      });
          TaskGroup group = world.group("agent");
          CycleParts cycle =
              CycleParts.of(world, Ports.parts(world, Configured.READER, dcs, postgres), group);
          if (released) {
            cycle.act(RELEASE);
          }
          cycle.act(PROMOTE);
          world.sleep(Duration.ofMillis(100));
          group.kill();
        });
    return done;
  }

  @Test
  void before_a_promotion_the_key_is_rewritten() {
    assertThat(promoted(true, true)).containsExactly("moveLeaderKey", "promote");
    assertThat(promoted(false, true)).containsExactly("promote");
  }

  @Test
  void a_node_that_has_lost_the_key_is_not_promoted() {
    assertThat(promoted(true, false)).containsExactly("moveLeaderKey");
  }
}
