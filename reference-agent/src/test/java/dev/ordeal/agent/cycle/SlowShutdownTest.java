package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Progress;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The leader's agent stops, with a {@code ttl} of 10 s, and its server needs 50 s to shut down. */
class SlowShutdownTest {
  private static final Duration SHUTDOWN = Duration.ofSeconds(50);
  private static final SettingsReader SETTINGS =
      (_, _) ->
          Configured.READER.read(Map.of("ttl", 10, "loop_wait", 2, "retry_timeout", 3), false);

  private String leader = "node1";
  private boolean progresses = true;
  private boolean interrupted;
  private Moment deadline = new Moment(0);
  private Duration stoppedAfter = Duration.ZERO;
  private boolean stoppedBeforeDeadline;

  @Test
  void the_guardian_lets_a_shutdown_finish_that_makes_progress() {
    stopAgent(() -> {});
    assertThat(stoppedAfter).isEqualTo(SHUTDOWN);
    assertThat(stoppedBeforeDeadline).isTrue();
  }

  @Test
  void one_that_stalls_for_a_time_to_live_is_interrupted() {
    stopAgent(() -> progresses = false);
    assertThat(stoppedAfter).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(12));
  }

  /** The server accepts writes while {@code before_stop} runs. */
  @Test
  void so_is_one_whose_leader_key_is_gone() {
    stopAgent(() -> leader = "node2");
    assertThat(stoppedAfter).isLessThan(Duration.ofSeconds(2));
  }

  private void stopAgent(Runnable asItBegins) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs =
              Ports.port(
                  Dcs.class,
                  method ->
                      switch (method) {
                        case "read" -> Views.ledBy(leader);
                        case "grantLease" -> LeaseId.of(7);
                        default -> true;
                      });
          Postgres others = Ports.port(Postgres.class, call -> server(world, call, asItBegins));
          var postgres =
              (Postgres)
                  Proxy.newProxyInstance(
                      Postgres.class.getClassLoader(),
                      new Class<?>[] {Postgres.class},
                      (_, call, arguments) ->
                          call.getName().equals("progress")
                              ? progress(world)
                              : call.invoke(others, arguments));
          GuardianControl guard =
              Ports.portOf(
                  GuardianControl.class,
                  (method, arguments) -> {
                    if (method.equals("allowUntil")) {
                      deadline = (Moment) arguments[0];
                    }
                    return false;
                  });
          TaskGroup group = world.group("agent");
          var agent =
              new Agent(Ports.guarded(Ports.parts(world, SETTINGS, dcs, postgres), guard), group);
          agent.start();
          world.sleep(Duration.ofSeconds(5));
          agent.stop();
          group.kill();
        });
  }

  private Optional<Progress> progress(World world) {
    return Optional.of(new Progress(false, progresses ? world.monotonic().nanos() : 0));
  }

  private Object server(World world, String method, Runnable asItBegins) {
    return switch (method) {
      case "inspect" -> Blank.primary(Blank.server(ServerState.RUNNING));
      case "interrupt" -> {
        interrupted = true;
        yield true;
      }
      case "stop" -> {
        asItBegins.run();
        Duration step = Duration.ofMillis(100);
        while (!interrupted && stoppedAfter.compareTo(SHUTDOWN) < 0) {
          world.sleep(step);
          stoppedAfter = stoppedAfter.plus(step);
        }
        stoppedBeforeDeadline = world.monotonic().isBefore(deadline);
        yield true;
      }
      case "status", "keptConfiguration", "process", "shutdownCheckpoint" -> Optional.empty();
      case "pendingRestart" -> Map.of();
      case "keepSlots" -> new TreeMap<>();
      case "timelineHistory" -> List.of();
      default -> false;
    };
  }
}
