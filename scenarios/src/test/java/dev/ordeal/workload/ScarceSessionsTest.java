package dev.ordeal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event.ClientOperation;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.workload.MemoryDatabase.Mode;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The workload spares a route that has few sessions and slow logins, such as Pgpool-II. */
class ScarceSessionsTest {
  private static final int WRITERS = 4;
  private static final WorkloadPlan PLAN =
      new WorkloadPlan(
          100,
          WRITERS,
          0,
          0,
          0,
          0,
          0,
          Duration.ofSeconds(2),
          WorkloadPlan.Reconnect.ONE_BY_ONE,
          false,
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          WorkloadPlan.USUAL_QUEUE_LIMIT);

  private record SlowLogins(
      World world, MemoryDatabase database, boolean areScarce, boolean areLoginsExpensive)
      implements Sessions {
    @Override
    public Session open(Entry entry, Duration limit) throws SessionFailure {
      world.sleep(Duration.ofMillis(200));
      return database.open(entry, limit);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, false"})
  void expensive_sessions_are_opened_ahead_and_scarce_ones_given_back(
      boolean expensive, boolean scarce) {
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          var database = new MemoryDatabase(world, Duration.ofMillis(2));
          var recorder = new MemoryRecorder(world);
          var workload =
              new Workload(
                  world, recorder, new SlowLogins(world, database, scarce, expensive), PLAN);
          workload.start(List.of());
          world.sleep(Duration.ofMillis(900));
          assertThat(database.open() == WRITERS)
              .as("no extra client at the start")
              .isEqualTo(expensive);
          assertThat(
                  recorder.of(ClientOperation.class).stream()
                      .allMatch(each -> each.outcome() == ClientOutcome.OK))
              .as("no write is given up at the start")
              .isEqualTo(expensive);

          database.setMode(Mode.SILENT);
          world.sleep(Duration.ofSeconds(5));
          database.setMode(Mode.WELL);
          world.sleep(Duration.ofSeconds(6));
          assertThat(database.open() == WRITERS)
              .as("no extra session after an outage")
              .isEqualTo(scarce);
          workload.stop();
        });
  }

  @Test
  void on_a_shared_database_no_write_is_given_up_while_the_first_ones_are_slow() {
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          var database = new MemoryDatabase(world, Duration.ofMillis(300));
          var recorder = new MemoryRecorder(world);
          var workload = new Workload(world, recorder, new Shared(database), PLAN);

          workload.start(List.of());
          world.sleep(Duration.ofMillis(200));
          database.setLatency(Duration.ofMillis(2));
          world.sleep(Duration.ofSeconds(2));

          assertThat(recorder.of(ClientOperation.class))
              .hasSizeGreaterThan(200)
              .allMatch(each -> each.outcome() == ClientOutcome.OK);

          database.setMode(Mode.SILENT);
          world.sleep(Duration.ofMillis(300));

          assertThat(recorder.of(ClientOperation.class).getLast().error())
              .as("later writes wait only briefly")
              .hasValue(ClientOperation.NOT_SENT);
          workload.stop();
        });
  }

  private record Shared(MemoryDatabase database) implements Sessions {
    @Override
    public Session open(Entry entry, Duration limit) throws SessionFailure {
      return database.open(entry, limit);
    }

    @Override
    public boolean areShared() {
      return true;
    }
  }
}
