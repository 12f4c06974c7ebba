package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ShutdownTest {
  @Test
  void a_primary_that_a_job_launches_during_the_shutdown_is_stopped_before_the_key_is_released() {
    assertThat(events(Duration.ofMillis(50))).containsExactly("launched", "stopped", "released");
  }

  @Test
  void the_key_is_kept_while_a_job_may_still_launch_a_primary() {
    assertThat(events(Duration.ofHours(1))).isEmpty();
  }

  /** What happens to the server and the key if the job launches the server after {@code delay}. */
  private static List<String> events(Duration delay) {
    List<String> events = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method -> {
                    boolean runs = events.contains("launched") && !events.contains("stopped");
                    if (runs && method.equals("stop")) {
                      events.add("stopped");
                    }
                    return Optional.of(1L).filter(_ -> runs && method.equals("process"));
                  });
          Dcs dcs =
              Ports.port(
                  Dcs.class,
                  method ->
                      method.equals("read")
                          ? Views.ledBy("node1")
                          : method.equals("releaseLeaderKey") && events.add("released"));
          AgentParts parts = Ports.parts(world, dcs, postgres);
          var channel = new CycleChannel();
          new AgentState(channel, world.wallClock(), world.monotonic())
              .storeAnswered(
                  Views.ledBy(parts.identity().name()), world.wallClock(), world.monotonic());
          var keeper =
              new LeaseKeeper(world, dcs, parts.guard(), Watchdog.NONE, parts.log(), () -> {});
          var jobs = new JobRunner(world, world.group("agent"), world.mailbox(), parts.log());
          jobs.begin(
              Job.Kind.START,
              "start",
              _ -> {
                world.sleep(delay);
                events.add("launched");
              });

          jobs.close();
          new Shutdown(parts, channel, keeper, jobs, DynamicSettings.DEFAULTS)
              .run(world.group("shutdown"));
        });
    return events;
  }
}
