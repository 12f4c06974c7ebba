package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** 2: the steps between taking the key and the promotion. */
class PromotionForbiddenTest {
  @Test
  void a_forbidden_promotion_does_not_take_place() {
    assertThat(promoting(true, true)).containsExactly("beforePromotion", "forbidden");
  }

  @Test
  void a_node_that_has_lost_its_lease_is_not_promoted() {
    assertThat(promoting(false, false))
        .containsExactly(
            "beforePromotion", "promotion canceled: this node is no longer the leader");
  }

  @Test
  void a_node_without_its_required_watchdog_is_not_promoted() {
    assertThat(promoting(false, true, false))
        .containsExactly("the watchdog could not be activated");
  }

  @Test
  void otherwise_the_promotion_follows() {
    assertThat(promoting(false, true)).startsWith("beforePromotion", "removeFragments", "promote");
  }

  private static List<String> promoting(boolean forbidden, boolean leads) {
    return promoting(forbidden, leads, true);
  }

  private static List<String> promoting(boolean forbidden, boolean leads, boolean watchdog) {
    List<String> done = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs = Ports.port(Dcs.class, done::add);
          Postgres postgres = Ports.port(Postgres.class, method -> answer(done, forbidden, method));
          ServerJobs work =
              new ServerJobs(
                  Ports.parts(world, dcs, postgres),
                  world.group("agent"),
                  new CycleChannel(),
                  CycleParts.NO_LISTENER);
          try {
            work.promote("node1", 2, watchdog, () -> leads);
          } catch (PortFailure e) {
            done.add(e.getMessage());
          }
        });
    return done;
  }

  private static Object answer(List<String> done, boolean forbidden, String method) {
    done.add(method);
    if (forbidden && method.equals("beforePromotion")) {
      throw new PortFailure.Refused("forbidden");
    }
    return method.equals("removeFragments") ? List.of() : false;
  }
}
