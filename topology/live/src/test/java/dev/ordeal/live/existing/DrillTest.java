package dev.ordeal.live.existing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.drill.Drill;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.RunningCluster;
import dev.ordeal.environment.running.Environment;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A drill provides an environment only with consent. No environment is started here. */
class DrillTest {

  private final World world = RealWorld.of(1);
  private final EnvironmentPlan shop = plan("shop");

  private final Drill drill =
      new Drill((RunningCluster) shop.kind()) {
        @Override
        public List<String> left() {
          return List.of();
        }

        @Override
        public void undoAll(Consumer<String> report) {}

        @Override
        public List<String> outputOfFailures() {
          return List.of();
        }

        @Override
        protected Environment newEnvironment(EnvironmentPlan plan, World world) {
          return ExistingEnvironment.observed(plan, world, ((ExistingPlan) plan.kind()).writes());
        }

        @Override
        protected void unlock() {}
      };

  private static EnvironmentPlan plan(String cluster) {
    String text = "existing: { cluster: %s, writes: 'host=db.invalid' }".formatted(cluster);
    return EnvironmentReader.read("own", "own.yaml", text, new Problems()).orElseThrow();
  }

  @Test
  void only_between_its_confirmation_and_its_end() throws IOException {
    assertThat(drill.environment(shop, world)).isEmpty();

    drill.confirm();
    assertThat(drill.environment(shop, world)).isPresent();

    drill.close();
    assertThat(drill.environment(shop, world)).isEmpty();
  }

  @Test
  void only_for_the_cluster_that_was_confirmed() {
    drill.confirm();

    assertThat(drill.environment(plan("billing"), world)).isEmpty();
  }
}
