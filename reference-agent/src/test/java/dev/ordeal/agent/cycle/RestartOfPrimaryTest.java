package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A primary stopped for a restart starts as a primary again only if no other member may lead. */
class RestartOfPrimaryTest {
  private static final Decision RESTART =
      new Decision("restart-wanted", "", List.of(new Action.Restart(true, Optional.empty())));
  private static final Duration STOP = Duration.ofMillis(100);
  private static final Duration ANSWER = Duration.ofMillis(10);
  private static final StoreView MINE = Views.ledBy("node1");
  private static final Supplier<Boolean> LOST =
      () -> {
        throw new PortFailure.Unavailable("no answer");
      };

  /** Gives access to the restart while it is in progress. */
  private record Restarting(SimulatedWorld world, TaskGroup agent, JobRunner jobs) {}

  /** The calls to the server, and the rewrites of the leader key. */
  private static List<String> restarted(
      StoreView store, Supplier<Boolean> keyIsMine, Consumer<Restarting> meanwhile) {
    List<String> done = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs =
              Ports.dcs(
                  store,
                  method ->
                      switch (method) {
                        case "moveLeaderKey" -> {
                          done.add(method);
                          world.sleep(ANSWER);
                          yield keyIsMine.get();
                        }
                        case "renewLease" -> throw new PortFailure.Unavailable("too late");
                        default -> true;
                      });
          Postgres postgres =
              Ports.portOf(
                  Postgres.class,
                  (method, arguments) ->
                      switch (method) {
                        case "inspect" -> Blank.primary(Blank.server(ServerState.RUNNING));
                        case "stop" -> {
                          world.sleep(STOP);
                          yield done.add(method);
                        }
                        case "startAsPrimary" -> {
                          if (!((BooleanSupplier) arguments[1]).getAsBoolean()) {
                            throw new PortFailure.Refused("may not");
                          }
                          yield done.add(method);
                        }
                        default -> done.add(method);
                      });
          AgentParts parts = Ports.parts(world, Configured.READER, dcs, postgres);
          TaskGroup group = world.group("agent");
          CycleParts cycle = CycleParts.of(world, parts, group);
          cycle.act(RESTART);
          meanwhile.accept(new Restarting(world, group, cycle.jobs()));
          world.sleep(STOP.multipliedBy(3));
          group.kill();
        });
    return done;
  }

  @Test
  void a_node_that_still_holds_the_key_is_restarted_as_primary() {
    assertThat(restarted(MINE, () -> true, _ -> {}))
        .containsExactly("stop", "moveLeaderKey", "startAsPrimary");
  }

  @Test
  void a_node_that_has_lost_the_key_is_not() {
    assertThat(restarted(MINE, () -> false, _ -> {})).containsExactly("stop", "moveLeaderKey");
  }

  @Test
  void without_an_answer_from_the_store_the_last_read_counts() {
    assertThat(restarted(MINE, LOST, _ -> {})).endsWith("startAsPrimary");
    assertThat(restarted(Views.ledBy("node2"), LOST, _ -> {})).endsWith("moveLeaderKey");
  }

  @Test
  void a_node_demoted_in_the_meantime_is_not() {
    Consumer<Restarting> demotes =
        restarting -> restarting.jobs().begin(Job.Kind.DEMOTE, "demote", _ -> {});
    assertThat(restarted(MINE, () -> true, demotes)).containsExactly("stop");
  }

  @Test
  void a_node_frozen_until_its_lease_expired_is_not() {
    Consumer<Restarting> freezes =
        restarting -> {
          restarting.world().sleep(STOP.plus(ANSWER.dividedBy(2)));
          restarting.agent().freeze();
          restarting.world().sleep(Duration.ofMinutes(1));
          restarting.agent().thaw();
        };
    assertThat(restarted(MINE, LOST, freezes)).containsExactly("stop", "moveLeaderKey");
    assertThat(restarted(MINE, () -> true, freezes)).containsExactly("stop", "moveLeaderKey");
  }

  @Test
  void in_maintenance_mode_no_key_is_needed() {
    StoreView paused = StoreView.onlyConfigured(Map.of("pause", true));
    assertThat(restarted(paused, () -> false, _ -> {})).containsExactly("stop", "startAsPrimary");
  }
}
