package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BoundedQueryTest {
  private static final Duration LIMIT = Duration.ofMillis(100);

  /** Each query takes 80 ms longer than the one before: the first is in time, the second is not. */
  private static void slower(java.util.function.Consumer<BoundedQuery<Integer>> test) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          int[] looks = {0};
          test.accept(
              new BoundedQuery<>(
                  world.group("looks"),
                  "inspect",
                  () -> {
                    looks[0]++;
                    world.sleep(Duration.ofMillis(80).multipliedBy(looks[0]));
                    return looks[0];
                  }));
        });
  }

  @Test
  void a_late_query_returns_the_previous_result_or_none() {
    slower(query -> {
      assertThat(query.latest(LIMIT)).contains(1);
      assertThat(query.latest(LIMIT)).as("what was seen before").contains(1);
    });
    slower(query -> {
      assertThat(query.fresh(LIMIT)).contains(1);
      assertThat(query.fresh(LIMIT)).as("nothing that is true now").isEmpty();
      assertThat(query.fresh(LIMIT)).as("the look that went on meanwhile").contains(2);
    });
  }

  @Test
  void a_current_result_is_never_that_of_a_query_that_began_earlier() {
    slower(query -> {
      assertThat(query.fresh(Duration.ofMillis(10))).isEmpty();
      assertThat(query.current(Duration.ofMillis(200))).contains(2);
      assertThat(query.current(Duration.ofMillis(300))).as("none was running").contains(3);
    });
  }

  @Test
  void there_is_no_current_result_while_either_query_is_late() {
    slower(query -> {
      assertThat(query.fresh(Duration.ofMillis(10))).isEmpty();
      assertThat(query.current(Duration.ofMillis(10))).as("the earlier one").isEmpty();
      assertThat(query.current(LIMIT)).as("its own").isEmpty();
    });
  }
}
