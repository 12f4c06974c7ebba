package dev.ordeal.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.steady.SteadyStart;
import dev.ordeal.names.Lsn;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SteadyStartTest {
  /** The steady state does not include the store's members, so only the check finds a dead one. */
  @Test
  void the_check_runs_even_if_the_cluster_is_healthy_at_once() {
    SimulationTestSupport.run(
        "three-nodes",
        (world, environment) -> {
          var start =
              new SteadyStart(
                  environment.plan(), world, environment.probes(), _ -> Lsn.parse("0/1"));
          var deadline = world.monotonic().plus(Duration.ofSeconds(1));
          start.await(deadline);

          Runnable check =
              () -> {
                throw new EnvironmentFailed("a member has exited");
              };
          assertThatThrownBy(() -> start.await(new Wait(world, deadline, check)))
              .hasMessage("a member has exited");
        });
  }
}
