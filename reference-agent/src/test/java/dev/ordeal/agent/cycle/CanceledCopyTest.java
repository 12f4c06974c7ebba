package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

class CanceledCopyTest {
  @Test
  void only_a_forced_reinitialization_cancels_a_copy() {
    assertThat(copyEnds((requests, _) -> requests.reinitialize(true, false))).isTrue();
    assertThat(copyEnds((requests, _) -> requests.reinitialize(false, false))).isFalse();
  }

  @Test
  void an_agent_that_stops_cancels_it() {
    assertThat(copyEnds((_, jobs) -> jobs.close())).isTrue();
  }

  private static boolean copyEnds(BiConsumer<AgentRequests, JobRunner> event) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          var group = world.group("agent");
          AgentParts parts =
              Ports.parts(
                  world,
                  Ports.port(Dcs.class, _ -> false),
                  Ports.port(Postgres.class, _ -> Optional.empty()));
          var jobs = new JobRunner(world, group, world.mailbox(), Ports.log());
          var state = new AgentState(new CycleChannel(), world.wallClock(), world.monotonic());
          state.storeAnswered(Views.ledBy("node2"), world.wallClock(), world.monotonic());
          jobs.begin(
              Job.Kind.CLONE,
              "bootstrap",
              _ -> {
                while (!Cancellation.current().isRequested()) {
                  world.sleep(Duration.ofSeconds(1));
                }
              });
          event.accept(
              new AgentRequests(
                  parts, state.channel(), jobs, new PendingRequests(), world.mailbox(), group),
              jobs);
          world.sleep(Duration.ofSeconds(5));
          group.kill();
          return jobs.current().isEmpty();
        });
  }
}
