package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.DynamicSettings.Rewind;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A crashed server on timeline 1 returns; its data may be removed if pg_rewind fails. */
class RejoinTest {
  private static final Optional<WalComparison> DIVERGED = Optional.of(WalComparison.DIVERGED);
  private static final Optional<WalComparison> NO_ANSWER = Optional.empty();
  private static final Server CRASHED =
      new Server(
          ServerState.CRASHED,
          Optional.empty(),
          new Server.Data(Server.DataDirectory.VALID, Optional.of("71"), false, false, false),
          new Server.Wal(
              Optional.of(1), Optional.of(new Lsn(9)), Optional.empty(), Optional.empty()),
          new Server.Replication(Optional.empty(), false, List.of(), ""));

  private final List<String> calls = new ArrayList<>();
  private Duration duration = Duration.ofSeconds(10);
  private boolean startFails;
  private boolean removesOnFailure = true;
  private boolean rewindIsPostponed;

  @Test
  void the_start_waits_for_the_history_of_a_leader_on_a_later_timeline() {
    rejoin(2, question -> question < 4 ? NO_ANSWER : DIVERGED, false);
    assertThat(calls).startsWith("rewind", "startAsReplica");
  }

  @Test
  void nothing_is_started_or_removed_while_that_leader_does_not_answer() {
    rejoin(2, _ -> NO_ANSWER, false);
    assertThat(calls).isEmpty();
  }

  /** A leader that hangs keeps its key until a replica runs that could take over. */
  @Test
  void after_a_time_to_live_it_starts_without_an_answer_and_a_failure_removes_nothing() {
    duration = Duration.ofSeconds(60);
    startFails = true;
    rejoin(2, _ -> NO_ANSWER, false);
    assertThat(calls).hasSizeGreaterThan(1).containsOnly("startAsReplica");
  }

  @Test
  void a_server_on_the_timeline_of_the_leader_starts_without_an_answer() {
    rejoin(1, _ -> NO_ANSWER, false);
    assertThat(calls).startsWith("startAsReplica");
  }

  @Test
  void a_server_that_has_not_diverged_keeps_its_data_if_it_fails_to_start() {
    startFails = true;
    rejoin(2, _ -> Optional.of(WalComparison.CONTINUES), false);
    assertThat(calls).hasSizeGreaterThan(1).containsOnly("startAsReplica");
  }

  @Test
  void a_rewind_that_lost_its_source_does_not_permit_the_removal_of_the_data() {
    rejoin(2, question -> question == 0 ? DIVERGED : NO_ANSWER, true);
    assertThat(calls).containsExactly("rewind");
  }

  @Test
  void a_rewind_that_fails_while_its_source_answers_does() {
    rejoin(2, _ -> DIVERGED, true);
    assertThat(calls).startsWith("rewind", "copyFrom");
  }

  @Test
  void a_rewind_that_has_to_wait_does_not() {
    rewindIsPostponed = true;
    rejoin(2, _ -> DIVERGED, true);
    assertThat(calls).containsOnly("rewind");
  }

  @Test
  void a_rewind_that_keeps_failing_is_repeated_at_growing_intervals() {
    removesOnFailure = false;
    duration = Duration.ofMinutes(5);
    rejoin(2, _ -> DIVERGED, true);
    assertThat(calls).containsOnly("rewind").hasSizeBetween(6, 12);
  }

  /**
   * @param answers by the number of earlier questions
   */
  private void rejoin(
      int leaderTimeline, Function<Integer, Optional<WalComparison>> answers, boolean rewindFails) {
    int[] questions = {0};
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method ->
                      switch (method) {
                        case "inspect" -> CRASHED;
                        case "compareWal" -> answers.apply(questions[0]++);
                        case "rewind", "startAsReplica", "copyFrom" -> {
                          calls.add(method);
                          if (method.equals("rewind") ? rewindFails : startFails) {
                            throw rewindIsPostponed
                                ? new PortFailure.Unavailable("not yet")
                                : new PortFailure.Refused(method + " failed");
                          }
                          world.sleep(Duration.ofSeconds(1));
                          yield true;
                        }
                        case "removeFragments" -> List.of();
                        case "pendingRestart" -> Map.of();
                        case "keepConfiguration" -> true;
                        default -> Optional.empty();
                      });
          Dcs dcs = Ports.dcs(ledOn(leaderTimeline), _ -> true);
          TaskGroup group = world.group("agent");
          new Agent(Ports.parts(world, (_, _) -> settings(), dcs, postgres), group).start();
          world.sleep(duration);
          group.kill();
        });
  }

  private static StoreView ledOn(int timeline) {
    var leader =
        new Member(
            "node2",
            "postgres://node2:5432/postgres",
            "http://node2:8008/patroni",
            "running",
            MemberRole.PRIMARY,
            Tags.NONE,
            new Member.Replication(Optional.empty(), Optional.of(timeline), Optional.empty()),
            Map.of(),
            LeaseId.NONE);
    StoreView rest = StoreView.EMPTY;
    return new StoreView(
        Optional.of(new LeaderKey("node2", LeaseId.of(8), 5)),
        new TreeMap<>(Map.of("node2", leader)),
        rest.configuration(),
        Optional.of("71"),
        rest.failover(),
        rest.timelines(),
        rest.released(),
        rest.status(),
        rest.sync(),
        rest.failsafe());
  }

  private DynamicSettings settings() {
    DynamicSettings base = DynamicSettings.DEFAULTS;
    return new DynamicSettings(
        base.timing(),
        base.failover(),
        base.synchronous(),
        false,
        false,
        base.slots(),
        new Rewind(true, removesOnFailure, false),
        0,
        base.postgresql(),
        Optional.empty());
  }
}
