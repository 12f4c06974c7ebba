package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.Seen;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SynchronousMode;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The leader's part of a switchover. */
class HandingOverTest {
  private static final Decision HAND_OVER =
      new Decision("handing-over", "asked for", List.of(new Action.HandOver(List.of("node2"))));

  @Test
  void the_server_takes_writes_until_its_checkpoint_is_done() {
    assertThat(handingOver(Views.ledBy("node1"), _ -> {}))
        .containsExactly("checkpoint while HAND_OVER", "stop while DEMOTE");
  }

  @Test
  void a_node_that_has_lost_the_key_does_not_stop_its_server() {
    assertThat(handingOver(Views.ledBy("node2"), _ -> {}))
        .containsExactly("checkpoint while HAND_OVER");
  }

  @Test
  void a_handover_replaced_by_another_job_stops_nothing() {
    assertThat(
            handingOver(
                Views.ledBy("node1"), jobs -> jobs.begin(Job.Kind.REJOIN, "start", _ -> {})))
        .containsExactly("checkpoint while HAND_OVER");
  }

  /** No other node could be elected, and this one may have the tag {@code nofailover}. */
  @Test
  void a_failover_releases_the_key_although_no_candidate_has_all_wal() {
    assertThat(writesOfFailover(Set.of())).containsExactly("releaseLeaderKey");
    assertThat(writesOfFailover(Set.of("node2"))).containsExactly("releaseLeaderKey");
  }

  /** How a failover in quorum mode ends if the server crashes while it stops. */
  private static List<String> writesOfFailover(Set<String> voters) {
    Observation seen =
        Seen.leader()
            .mode(SynchronousMode.QUORUM, false, 1)
            .sync("node1", voters, 0)
            .failoverRequest(Optional.empty(), Optional.of("node2"))
            .now();
    List<String> writes = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres = Ports.port(Postgres.class, _ -> Optional.empty());
          Dcs dcs =
              Ports.dcs(
                  seen.store(),
                  method ->
                      !method.matches("clearFailover|releaseLeaderKey") || writes.add(method));
          TaskGroup group = world.group("agent");
          CycleParts.of(world, Ports.parts(world, dcs, postgres), group)
              .actor()
              .act(seen, HAND_OVER);
          world.sleep(Duration.ofSeconds(10));
          group.kill();
        });
    return writes;
  }

  /** The server has to be restarted at once, since clients wait for it. */
  @Test
  void after_a_server_crash_the_next_job_can_start_at_once() {
    assertThat(isUnderWayAfterRefusal(Optional.empty())).isFalse();
    assertThat(isUnderWayAfterRefusal(Optional.of(7L))).isTrue();
  }

  /**
   * @param process process id of the server, which refuses to write a checkpoint
   */
  private static boolean isUnderWayAfterRefusal(Optional<Long> process) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method ->
                      switch (method) {
                        case "inspect" -> Blank.server(ServerState.RUNNING);
                        case "checkpoint" -> throw new PortFailure.Unavailable("refused");
                        case "process" -> process;
                        default -> Optional.empty();
                      });
          Dcs dcs = Ports.dcs(Views.ledBy("node1"), _ -> false);
          TaskGroup group = world.group("agent");
          CycleParts cycle = CycleParts.of(world, Ports.parts(world, dcs, postgres), group);
          cycle.act(HAND_OVER);
          world.sleep(Duration.ofMillis(100));
          group.kill();
          return cycle.jobs().current().isPresent();
        });
  }

  /**
   * @param store as read by node1, which hands over
   * @param meanwhile runs while the checkpoint is written
   */
  private static List<String> handingOver(StoreView store, Consumer<JobRunner> meanwhile) {
    List<String> done = new ArrayList<>();
    List<CycleParts> cycle = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method -> {
                    switch (method) {
                      case "inspect" -> {
                        return Blank.server(ServerState.RUNNING);
                      }
                      case "checkpoint" -> {
                        done.add(method + " while " + underWay(cycle.getFirst().jobs()));
                        meanwhile.accept(cycle.getFirst().jobs());
                      }
                      case "stop" ->
                          done.add(method + " while " + underWay(cycle.getFirst().jobs()));
                      default -> {}
                    }
                    return Optional.empty();
                  });
          Dcs dcs = Ports.dcs(store, _ -> false);
          TaskGroup group = world.group("agent");
          cycle.add(CycleParts.of(world, Ports.parts(world, dcs, postgres), group));
          cycle.getFirst().act(HAND_OVER);
          world.sleep(Duration.ofSeconds(10));
          group.kill();
        });
    return done;
  }

  private static Job.Kind underWay(JobRunner jobs) {
    return jobs.current().orElseThrow().kind();
  }
}
