package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.Requests.Outcome;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation.CopyOf;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class AgentRequestsTest {
  private static void given(Consumer<AgentRequests> test) {
    given(StoreView.EMPTY, (requests, _) -> test.accept(requests));
  }

  private static void given(StoreView store, BiConsumer<AgentRequests, PendingRequests> test) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          TaskGroup group = world.group("agent");
          AgentParts parts =
              Ports.parts(
                  world,
                  Ports.port(Dcs.class, method -> false),
                  Ports.port(Postgres.class, method -> Optional.empty()));
          JobRunner jobs = new JobRunner(world, group, world.mailbox(), Ports.log());
          AgentState agentState =
              new AgentState(new CycleChannel(), world.wallClock(), world.monotonic());
          agentState.storeAnswered(store, world.wallClock(), world.monotonic());
          var pending = new PendingRequests();
          test.accept(
              new AgentRequests(parts, agentState.channel(), jobs, pending, world.mailbox(), group),
              pending);
        });
  }

  @Test
  void a_reload_completes_after_it_has_closed_the_listener_of_its_request() {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          TaskGroup group = world.group("agent");
          TaskGroup listener = world.group("listener");
          AgentParts parts =
              Ports.reloading(
                  Ports.parts(
                      world,
                      Ports.port(Dcs.class, method -> false),
                      Ports.port(Postgres.class, method -> Optional.empty())),
                  () -> {
                    listener.kill();
                    world.sleep(Duration.ofSeconds(2));
                  });
          var jobs = new JobRunner(world, group, world.mailbox(), Ports.log());
          var pending = new PendingRequests();
          var requests =
              new AgentRequests(parts, new CycleChannel(), jobs, pending, world.mailbox(), group);
          listener.spawn("POST /reload", requests::reload);
          world.sleep(Duration.ofSeconds(3));
          assertThat(pending.takeReload()).isTrue();
        });
  }

  @Test
  void a_new_primary_is_published_before_the_next_cycle() {
    given(requests -> {
      requests.primary();
      assertThat(requests.snapshot().server().isPrimary()).isTrue();
      assertThat(requests.snapshot().role()).isEqualTo(MemberRole.PRIMARY);
    });
  }

  @Test
  void a_cycle_that_overlaps_the_promotion_does_not_revert_it() {
    given(requests -> {
      NodeSnapshot before = requests.snapshot();
      requests.primary();
      requests.publish(before, true, 0);
      assertThat(requests.snapshot().server().isPrimary()).isTrue();
    });
  }

  @Test
  void a_later_cycle_replaces_it() {
    given(requests -> {
      NodeSnapshot before = requests.snapshot();
      requests.primary();
      requests.publish(before, false, 0);
      assertThat(requests.snapshot().server().isPrimary()).isFalse();
      requests.publish(before, true, 0);
      assertThat(requests.snapshot().server().isPrimary()).isFalse();
    });
  }

  @Test
  void a_server_that_has_ended_since_is_no_primary() {
    given(requests -> {
      NodeSnapshot before = requests.snapshot();
      requests.primary();
      requests.serverEnded();
      requests.publish(before, true, 0);
      assertThat(requests.snapshot().server().isPrimary()).isFalse();
    });
  }

  @Test
  void a_replica_can_be_reinitialized() {
    given(
        Views.ledBy("node2"),
        (requests, pending) -> {
          assertThat(requests.reinitialize(false, false))
              .isEqualTo(new Outcome(true, "reinitialize started"));
          assertThat(pending.wanted(false, false, false).reinitialize())
              .contains(CopyOf.ANY_MEMBER);
          requests.reinitialize(false, true);
          assertThat(pending.wanted(false, false, false).reinitialize()).contains(CopyOf.LEADER);
        });
  }

  @Test
  void other_nodes_can_not() {
    given(
        Views.ledBy("node1"),
        (requests, pending) -> {
          assertThat(requests.reinitialize(true, false))
              .isEqualTo(new Outcome(false, "I am the leader, can not reinitialize"));
          assertThat(pending.wanted(false, false, false).reinitialize()).isEmpty();
        });
    given(
        StoreView.EMPTY,
        (requests, pending) -> {
          assertThat(requests.reinitialize(true, false))
              .isEqualTo(new Outcome(false, "Cluster has no leader, can not reinitialize"));
          assertThat(pending.wanted(false, false, false).reinitialize()).isEmpty();
        });
  }

  @Test
  void a_request_to_reinitialize_is_dropped_after_a_promotion() {
    given(
        Views.ledBy("node2"),
        (requests, pending) -> {
          requests.reinitialize(false, false);
          requests.primary();
          assertThat(pending.wanted(false, false, false).reinitialize()).isEmpty();
        });
  }
}
