package dev.ordeal.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event.ClientOperation;
import dev.ordeal.evidence.Event.SessionClosed;
import dev.ordeal.evidence.Event.SessionOpened;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.language.WorkloadPlan.Reconnect;
import dev.ordeal.names.NodeName;
import dev.ordeal.workload.MemoryDatabase.Mode;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * In virtual time, in which the schedule is exact; {@code scenarios/benchmarks/measure
 * --throughput} measures how well a machine keeps it.
 */
class WorkloadTest {
  /** A workload on its own database. */
  private record Load(World world, MemoryRecorder recorder, MemoryDatabase database) {
    static Load in(World world) {
      return new Load(
          world, new MemoryRecorder(world), new MemoryDatabase(world, Duration.ofMillis(2)));
    }

    Workload start(WorkloadPlan plan) {
      var workload = new Workload(world, recorder, database, plan);
      workload.start(List.of());
      return workload;
    }

    void advance(long millis) {
      world.sleep(Duration.ofMillis(millis));
    }

    List<ClientOperation> operations() {
      return recorder.of(ClientOperation.class);
    }
  }

  private interface TestBody {
    void run(Load load);
  }

  private static void simulate(TestBody body) {
    SimulatedWorld.run(7, SimulationLimits.USUAL, world -> body.run(Load.in(world)));
  }

  private static WorkloadPlan plan(
      double writes, double reads, double registers, int longSessions) {
    return new WorkloadPlan(
        writes,
        8,
        reads,
        4,
        registers,
        3,
        longSessions,
        Duration.ofMillis(300),
        WorkloadPlan.Reconnect.ONE_BY_ONE,
        false,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        WorkloadPlan.USUAL_QUEUE_LIMIT);
  }

  @Test
  void clients_catch_up_on_their_logins_when_a_long_silence_may_end() {
    simulate(load -> {
      var logins = new AtomicInteger();
      Sessions silent =
          (_, limit) -> {
            logins.incrementAndGet();
            load.world().sleep(limit);
            throw new SessionFailure(ClientOutcome.DEFINITE, "timeout", "no answer", null);
          };
      var workload = new Workload(load.world(), load.recorder(), silent, plan(200, 0, 0, 0));
      workload.start(List.of());
      load.advance(5000);
      logins.set(0);
      load.advance(2000);
      assertThat(logins.getAndSet(0)).isEqualTo(8);

      workload.expectRecovery();
      load.advance(1000);
      assertThat(logins.get()).isGreaterThan(20);
      workload.stop();
    });
  }

  @Test
  void every_due_write_is_recorded_even_if_the_database_does_not_answer() {
    simulate(load -> {
      Workload workload = load.start(plan(500, 0, 0, 0));
      load.advance(300);
      load.database().setMode(Mode.SILENT);
      load.advance(900);
      load.database().setMode(Mode.WELL);
      load.advance(300);
      workload.stop();

      List<Long> due =
          load.operations().stream().map(ClientOperation::scheduledNs).sorted().toList();
      for (int i = 1; i < due.size(); i++) {
        assertThat(due.get(i) - due.get(i - 1)).isBetween(1_999_999L, 2_000_001L);
      }
      assertThat(due).hasSizeBetween(749, 751);
    });
  }

  @Test
  void a_number_is_never_sent_twice_and_a_process_ends_after_an_indefinite_outcome() {
    simulate(load -> {
      Workload workload = load.start(plan(400, 0, 0, 0));
      for (int i = 0; i < 4; i++) {
        load.advance(100);
        load.database().setMode(i % 2 == 0 ? Mode.SILENT : Mode.WELL);
      }
      load.database().setMode(Mode.WELL);
      load.advance(200);
      workload.stop();

      assertThat(load.database().rows()).doesNotHaveDuplicates();
      var ended = new HashSet<String>();
      for (ClientOperation operation : load.operations()) {
        assertThat(ended).doesNotContain(operation.process());
        if (operation.outcome() == ClientOutcome.INDEFINITE) {
          ended.add(operation.process());
        }
      }
      assertThat(ended).isNotEmpty();
    });
  }

  @Test
  void only_a_client_beside_a_node_keeps_its_session_on_a_standby() {
    simulate(load -> {
      load.database().setMode(Mode.READ_ONLY);
      var plan =
          new WorkloadPlan(
              10,
              1,
              0,
              1,
              0,
              1,
              0,
              Duration.ofMillis(300),
              WorkloadPlan.Reconnect.ONE_BY_ONE,
              true,
              Optional.empty(),
              Optional.empty(),
              List.of(),
              Optional.empty(),
              WorkloadPlan.USUAL_QUEUE_LIMIT);
      var workload = new Workload(load.world(), load.recorder(), load.database(), plan);
      workload.start(List.of(new NodeName("node1")));
      load.advance(1_000);
      workload.stop();

      var sessions =
          load.operations().stream()
              .collect(
                  Collectors.partitioningBy(
                      each -> each.process().startsWith("beside"),
                      Collectors.mapping(ClientOperation::session, Collectors.toSet())));
      assertThat(sessions.get(true)).hasSize(1);
      assertThat(sessions.get(false)).hasSizeGreaterThan(8);
    });
  }

  @Test
  void a_refused_session_is_a_definite_failure_of_the_write() {
    simulate(load -> {
      load.database().setMode(Mode.REFUSING);
      Workload workload = load.start(plan(200, 0, 0, 0));
      load.advance(200);
      workload.stop();

      assertThat(load.operations()).isNotEmpty();
      assertThat(load.operations()).allMatch(o -> o.outcome() == ClientOutcome.DEFINITE);
      assertThat(load.database().rows()).isEmpty();
    });
  }

  @Test
  void the_end_of_a_long_stall_is_noticed_soon_although_every_client_stalled() {
    simulate(load -> {
      Workload workload = load.start(plan(500, 0, 0, 0));
      load.database().setMode(Mode.SILENT);
      load.advance(1_000);
      long recoveredNs = load.recorder().nowNs();
      load.database().setMode(Mode.WELL);
      load.advance(300);
      workload.stop();

      long firstAcknowledged =
          load.operations().stream()
              .filter(o -> o.outcome() == ClientOutcome.OK)
              .mapToLong(ClientOperation::atNs)
              .filter(at -> at >= recoveredNs)
              .min()
              .orElseThrow();
      assertThat(firstAcknowledged - recoveredNs).isLessThan(Duration.ofMillis(100).toNanos());
    });
  }

  /**
   * 30 writes are due, one every 5 ms. The 8 writers and 5 more are busy after 65 ms; from then on
   * one more steps in every 300 / 16 ms, so every fourth of the other 17 writes gets a client: 5.
   */
  @Test
  void a_stall_keeps_no_more_writes_waiting_than_the_rate_needs() {
    simulate(load -> {
      Workload workload = load.start(plan(200, 0, 0, 0));
      load.advance(300);
      load.database().setMode(Mode.SILENT);
      load.advance(150);
      long end = load.recorder().nowNs();
      load.database().setMode(Mode.WELL);
      workload.stop();
      assertThat(load.operations())
          .filteredOn(o -> o.sentNs() < end && end < o.atNs())
          .hasSize(8 + 5 + 5);
    });
  }

  /** On real threads, to detect races between clients; no time is asserted. */
  @Test
  void registers_never_get_the_same_value_twice() {
    Load load = Load.in(RealWorld.of(7));
    Workload workload = load.start(plan(0, 0, 400, 0));
    load.advance(400);
    workload.stop();

    var values =
        load.operations().stream()
            .filter(o -> o.kind() == OperationKind.REGISTER_WRITE)
            .flatMap(o -> o.value().stream())
            .toList();
    assertThat(values).isNotEmpty().doesNotHaveDuplicates();
    assertThat(load.operations()).anyMatch(o -> o.kind() == OperationKind.COMPARE_AND_SET);
    assertThat(load.operations()).anyMatch(o -> o.kind() == OperationKind.REGISTER_READ);
  }

  @Test
  void a_long_lived_session_stays_closed_once_it_was_broken() {
    simulate(load -> {
      Workload workload = load.start(plan(0, 0, 0, 4));
      load.advance(200);
      assertThat(load.recorder().of(SessionOpened.class)).hasSize(4);
      load.database().setMode(Mode.REFUSING);
      load.advance(1_100);
      workload.stop();

      assertThat(load.recorder().of(SessionOpened.class)).hasSize(4);
      assertThat(load.recorder().of(SessionClosed.class))
          .hasSize(4)
          .allMatch(c -> c.reason().equals("reset"));
    });
  }

  @Test
  void pending_operations_are_recorded_as_indefinite_at_the_end() {
    simulate(load -> {
      load.database().setMode(Mode.SILENT);
      Workload workload = load.start(plan(0, 0, 0, 1));
      load.advance(100);
      workload.stop();

      assertThat(load.operations())
          .singleElement()
          .satisfies(operation -> {
            assertThat(operation.outcome()).isEqualTo(ClientOutcome.INDEFINITE);
            assertThat(operation.error()).contains(ClientOperation.UNFINISHED);
          });
      assertThat(load.recorder().of(SessionClosed.class))
          .singleElement()
          .satisfies(closed -> assertThat(closed.reason()).isEqualTo("run-ended"));
    });
  }

  /**
   * Leaked sessions would add up in a reused environment until its server refuses connections. On
   * real threads, because a killed task of the simulation does not run its cleanup.
   */
  @Test
  void a_backlog_within_the_queue_limit_is_still_sent_at_the_end() {
    simulate(load -> {
      var patient =
          new WorkloadPlan(
              2000,
              1,
              0,
              4,
              0,
              3,
              0,
              Duration.ofMillis(300),
              WorkloadPlan.Reconnect.ONE_BY_ONE,
              false,
              Optional.empty(),
              Optional.empty(),
              List.of(),
              Optional.empty(),
              Duration.ofSeconds(20));
      var workload =
          new Workload(
              load.world(),
              load.recorder(),
              new MemoryDatabase(load.world(), Duration.ofMillis(100)),
              patient);
      workload.start(List.of());
      load.advance(200);
      workload.stop();

      assertThat(load.operations())
          .hasSizeGreaterThan(390)
          .extracting(ClientOperation::outcome)
          .containsOnly(ClientOutcome.OK);
      assertThat(load.operations())
          .anyMatch(each -> each.sentNs() - each.scheduledNs() > 200_000_000);
    });
  }

  @Test
  void no_session_outlives_the_workload() {
    Load load = Load.in(RealWorld.of(7));
    Workload workload = load.start(plan(100, 50, 10, 3));
    await().until(() -> load.database().open() > 3);
    workload.stop();
    await().untilAsserted(() -> assertThat(load.database().open()).isZero());
  }

  @Test
  void a_thousand_operations_per_second_are_sent_on_time() {
    simulate(load -> {
      Workload workload = load.start(plan(1_000, 0, 0, 0));
      load.world().sleep(Duration.ofSeconds(2));
      workload.stop();

      assertThat(load.operations()).hasSizeBetween(1_990, 2_000);
      assertThat(load.operations())
          .allSatisfy(each -> {
            assertThat(each.outcome()).isEqualTo(ClientOutcome.OK);
            assertThat(each.sentNs() - each.scheduledNs()).isLessThan(100_000);
          });
    });
  }

  /** The number of 100 writers with a session 100 ms after the end of an outage. */
  private static int sessionsAfterOutage(Reconnect reconnect) {
    var sessions = new AtomicInteger();
    simulate(load -> {
      var clients =
          new WorkloadPlan(
              100,
              100,
              0,
              4,
              0,
              3,
              0,
              Duration.ofMillis(300),
              reconnect,
              false,
              Optional.empty(),
              Optional.empty(),
              List.of(),
              Optional.empty(),
              WorkloadPlan.USUAL_QUEUE_LIMIT);
      Workload workload = load.start(clients);
      load.advance(2000);
      load.database().setMode(Mode.REFUSING);
      load.advance(2000);
      assertThat(load.database().open()).isZero();
      load.database().setMode(Mode.WELL);
      load.advance(100);
      sessions.set(load.database().open());
      workload.stop();
    });
    return sessions.get();
  }

  @Test
  void after_an_outage_clients_reconnect_one_by_one_or_all_at_once() {
    assertThat(sessionsAfterOutage(Reconnect.ONE_BY_ONE)).isLessThan(50);
    assertThat(sessionsAfterOutage(Reconnect.ALL_AT_ONCE)).isGreaterThanOrEqualTo(100);
  }
}
