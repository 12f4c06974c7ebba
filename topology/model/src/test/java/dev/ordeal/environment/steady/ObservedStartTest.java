package dev.ordeal.environment.steady;

import static dev.ordeal.environment.steady.ScriptedCluster.failure;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.Wait;
import dev.ordeal.environment.plan.ComposePlans;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.Replication;
import dev.ordeal.environment.plan.StoragePlan;
import dev.ordeal.environment.running.Baseline;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.names.NodeName;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts of a copy with three nodes, in virtual time. */
class ObservedStartTest {
  private static final EnvironmentPlan PLAN = ComposePlans.patroniDemo();
  private static final NodeName SECOND = PLAN.nodes().get(1);
  private static final NodeName THIRD = PLAN.nodes().get(2);
  private static final Duration CHECK_TIME = Duration.ofSeconds(12);
  private static final long PATIENCE = CHECK_TIME.plus(PLAN.agent().loopWait()).toSeconds();
  private static final long LIMIT = 120;

  private final TreeMap<Integer, Runnable> changes = new TreeMap<>();
  private ScriptedCluster cluster = new ScriptedCluster(PLAN);
  private Optional<Baseline> baseline = Optional.empty();

  /** How a start ended, and after how many seconds. */
  private record End(long seconds, List<String> notes, Optional<EnvironmentFailed> failure) {
    EnvironmentFailed error() {
      return failure.orElseThrow();
    }
  }

  private End start() {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          Moment begin = world.monotonic();
          Runnable change =
              () ->
                  changes
                      .headMap((int) world.monotonic().since(begin).toSeconds(), true)
                      .values()
                      .forEach(Runnable::run);
          var start =
              new ObservedStart(cluster.environment(), world, cluster, CHECK_TIME, baseline);
          try {
            var result =
                start.await(new Wait(world, begin.plus(Duration.ofSeconds(LIMIT)), change));
            baseline = Optional.of(result.state());
            return new End(
                world.monotonic().since(begin).toSeconds(), result.notes(), Optional.empty());
          } catch (EnvironmentFailed e) {
            return new End(world.monotonic().since(begin).toSeconds(), List.of(), Optional.of(e));
          }
        });
  }

  private static End steadyAfter(long seconds, String... differences) {
    return new End(
        seconds,
        List.of(differences).stream().map(text -> "the run begins although " + text).toList(),
        Optional.empty());
  }

  private void synchronous() {
    cluster =
        new ScriptedCluster(
            new EnvironmentPlan(
                PLAN.name(),
                PLAN.nodes(),
                new Replication(Replication.Mode.SYNCHRONOUS, 1, 0),
                PLAN.store(),
                PLAN.route(),
                PLAN.agent(),
                PLAN.parameters(),
                PLAN.diskMegabytes(),
                false,
                PLAN.kind(),
                PLAN.images(),
                PLAN.security(),
                PLAN.pooler(),
                StoragePlan.USUAL,
                Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_start_waits_until_the_proxy_has_checked_its_servers(boolean hasStatistics) {
    cluster.hasStatistics = hasStatistics;
    cluster.writes = PLAN.nodes();
    cluster.reads = List.of(SECOND);
    changes.put(3, () -> cluster.writes = List.of(cluster.primary));
    changes.put(6, () -> cluster.reads = List.of(SECOND, THIRD));

    assertThat(start()).isEqualTo(steadyAfter(6));
  }

  @Test
  void other_routing_is_accepted_once_and_recognized_at_once_later() {
    cluster.reads = PLAN.nodes();

    assertThat(start())
        .isEqualTo(
            steadyAfter(
                PATIENCE,
                "haproxy sends reads to the primary and 2 replicas instead of 2 replicas"));
    assertThat(start()).isEqualTo(steadyAfter(0));

    cluster.reads = List.of(cluster.primary, SECOND);
    changes.put(4, () -> cluster.reads = PLAN.nodes());
    assertThat(start()).isEqualTo(steadyAfter(4));
  }

  @Test
  void a_change_of_routing_restarts_the_patience() {
    cluster.reads = List.of();
    changes.put(10, () -> cluster.reads = List.of(SECOND));

    assertThat(start().seconds()).isEqualTo(10 + PATIENCE);
  }

  @Test
  void a_proxy_that_sends_writes_to_replicas_does_not_block_the_start() {
    cluster.hasStatistics = false;
    cluster.writes = List.of(SECOND);

    assertThat(start())
        .isEqualTo(
            steadyAfter(PATIENCE, "the route sends writes to 1 replica instead of the primary"));
  }

  @Test
  void a_proxy_whose_checks_never_pass_does_not_block_the_start() {
    cluster.writes = List.of();

    End end = start();

    assertThat(end.seconds()).isEqualTo(PATIENCE);
    assertThat(end.notes()).anyMatch(note -> note.contains("haproxy sends writes to no server"));
  }

  @Test
  void a_route_that_takes_no_writes_is_judged_only_if_its_proxy_runs() {
    cluster.hasStatistics = false;
    cluster.writes = List.of();
    assertThat(start().notes()).anyMatch(note -> note.contains("writes fail"));

    baseline = Optional.empty();
    cluster.routeListens = false;
    End end = start();

    assertThat(end.seconds()).isEqualTo(60);
    assertThat(end.error()).hasMessageContaining("writes through the route fail");
  }

  @Test
  void a_pooler_may_start_long_after_the_cluster() {
    cluster.routeFailure = failure("08001", "Connection refused");
    changes.put(45, () -> cluster.routeFailure = Optional.empty());

    assertThat(start()).isEqualTo(steadyAfter(45));
  }

  @Test
  void the_start_waits_for_the_synchronous_standby_but_not_forever() {
    synchronous();
    assertThat(start())
        .isEqualTo(steadyAfter(PATIENCE, "only 0 of 1 synchronous standbys are active"));

    baseline = Optional.empty();
    changes.put(5, () -> cluster.synchronous = List.of(SECOND));
    assertThat(start()).isEqualTo(steadyAfter(5 + 3));
  }

  @Test
  void a_replica_must_stream_unless_it_is_fed_from_an_archive() {
    cluster.streaming = List.of(SECOND);
    End end = start();
    assertThat(end.seconds()).isEqualTo(LIMIT);
    assertThat(end.error()).hasMessageContaining("patroni3 is not streaming");

    cluster.archiveFed = List.of(THIRD);
    assertThat(start()).isEqualTo(steadyAfter(0));
    assertThat(baseline.orElseThrow().archiveFed()).containsExactly(THIRD);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          login  | 28P01 | password authentication failed for user "app" | valid user and password
          login  | 28000 | no pg_hba.conf entry for host "198.18.0.1"    | allow that address
          login  | 3D000 | database "shop" does not exist                | name an existing database
          login  | 22023 | invalid value for parameter "TimeZone"        | run with TZ=GMT
          tables | 42501 | permission denied for database shop           | CREATE on the database
          route  | 08P01 | SASL authentication failed                    | valid user and password
          route  | 08P01 | no such database: shop                        | name an existing database
          """)
  void what_cannot_succeed_ends_the_start_with_the_fix(
      String attempt, String state, String message, String hint) {
    Optional<SessionFailure> failure = failure(state, "FATAL: " + message + "\n  Detail: more");
    switch (attempt) {
      case "login" -> cluster.loginFailure = failure;
      case "tables" -> cluster.tablesFailure = failure;
      default -> cluster.routeFailure = failure;
    }

    End end = start();

    assertThat(end.seconds()).isEqualTo(5);
    assertThat(end.error())
        .isInstanceOf(UnsupportedProject.class)
        .hasMessageContainingAll(": " + message + "; ", hint);
  }

  @Test
  void a_login_may_be_refused_while_the_cluster_is_initialized() {
    cluster.loginFailure = failure("28P01", "password authentication failed");
    cluster.down = List.of(SECOND, THIRD);
    changes.put(30, () -> cluster.loginFailure = Optional.empty());
    changes.put(40, () -> cluster.down = List.of());

    assertThat(start()).isEqualTo(steadyAfter(40));
  }
}
