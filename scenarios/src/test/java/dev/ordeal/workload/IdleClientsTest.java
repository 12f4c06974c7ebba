package dev.ordeal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleClientsTest {
  private static final int CLIENTS = 50;
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final long SECOND = 1_000_000_000;

  private interface Body {
    void run(World world, MemoryDatabase database, MemoryRecorder recorder, Workload workload);
  }

  private static void withClients(WorkloadPlan.Reconnect reconnect, Body body) {
    withClients(reconnect, Duration.ofSeconds(10), body);
  }

  private static void withClients(
      WorkloadPlan.Reconnect reconnect, Duration loginLimit, Body body) {
    var idle = new WorkloadPlan.IdleClients(CLIENTS, INTERVAL, loginLimit);
    var plan =
        new WorkloadPlan(
            0,
            1,
            0,
            0,
            0,
            0,
            0,
            Duration.ofSeconds(2),
            reconnect,
            false,
            Optional.of(idle),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            WorkloadPlan.USUAL_QUEUE_LIMIT);
    SimulatedWorld.run(
        7,
        SimulationLimits.USUAL,
        world -> {
          var database = new MemoryDatabase(world, Duration.ofMillis(2));
          var recorder = new MemoryRecorder(world);
          var workload = new Workload(world, recorder, database, plan);
          workload.startIdleClients();
          world.sleep(Duration.ofSeconds(1));
          assertThat(workload.idleClientsServedSince(0)).isEqualTo(CLIENTS);
          body.run(world, database, recorder, workload);
        });
  }

  @Test
  void clients_that_keep_their_sessions_leave_no_events() {
    withClients(
        WorkloadPlan.Reconnect.ONE_BY_ONE,
        (world, database, recorder, workload) -> {
          long since = recorder.nowNs();
          assertThat(workload.idleClientsServedSince(since)).isZero();
          world.sleep(INTERVAL.plusSeconds(1));
          assertThat(workload.idleClientsServedSince(since)).isEqualTo(CLIENTS);
          assertThat(database.open()).isEqualTo(CLIENTS);
          workload.stop();
          assertThat(recorder.events()).isEmpty();
        });
  }

  @ParameterizedTest
  @CsvSource({"ONE_BY_ONE, false", "ALL_AT_ONCE, true"})
  void each_client_records_when_it_was_served_again(
      WorkloadPlan.Reconnect reconnect, boolean together) {
    withClients(
        reconnect,
        (world, database, recorder, workload) -> {
          database.setMode(MemoryDatabase.Mode.REFUSING);
          world.sleep(Duration.ofSeconds(30));
          assertThat(workload.idleClientsServedSince(0)).isZero();
          database.setMode(MemoryDatabase.Mode.WELL);
          long healed = recorder.nowNs();
          world.sleep(INTERVAL);
          workload.stop();
          List<Event.ClientInterrupted> events = recorder.of(Event.ClientInterrupted.class);
          assertThat(events)
              .hasSize(CLIENTS)
              .allMatch(each -> each.servedAgain() && each.atNs() > healed && each.logins() > 1);
          assertThat(events.getLast().atNs() - events.getFirst().atNs() < SECOND)
              .isEqualTo(together);
        });
  }

  @ParameterizedTest
  @CsvSource({"-1, false", "1, true"})
  void a_slow_login_succeeds_only_within_the_login_limit(int marginSeconds, boolean served) {
    withClients(
        WorkloadPlan.Reconnect.ONE_BY_ONE,
        MemoryDatabase.SLOW_LOGIN.plusSeconds(marginSeconds),
        (world, database, recorder, workload) -> {
          database.setMode(MemoryDatabase.Mode.REFUSING);
          world.sleep(INTERVAL.multipliedBy(2));
          database.setMode(MemoryDatabase.Mode.SLOW_LOGINS);
          world.sleep(Duration.ofMinutes(1));
          workload.stop();
          assertThat(recorder.of(Event.ClientInterrupted.class))
              .hasSize(CLIENTS)
              .allMatch(each -> each.servedAgain() == served);
        });
  }

  @Test
  void clients_that_still_wait_are_recorded_at_the_end() {
    withClients(
        WorkloadPlan.Reconnect.ONE_BY_ONE,
        (world, database, recorder, workload) -> {
          database.setMode(MemoryDatabase.Mode.REFUSING);
          world.sleep(INTERVAL.multipliedBy(2));
          workload.stop();
          assertThat(recorder.of(Event.ClientInterrupted.class))
              .hasSize(CLIENTS)
              .allMatch(each -> !each.servedAgain() && each.error().equals("refused"));
        });
  }
}
