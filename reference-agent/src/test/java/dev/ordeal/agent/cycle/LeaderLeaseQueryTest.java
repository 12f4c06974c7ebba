package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.RemainingLease;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** node1 asks for the lease of another leader. */
final class LeaderLeaseQueryTest {
  private static final Duration LEFT = Duration.ofSeconds(4);
  private static final Duration LATE = Duration.ofMillis(300);

  private final List<LeaseId> queriedLeases = new ArrayList<>();
  private volatile Supplier<Optional<Duration>> store = () -> Optional.of(LEFT);

  private void run(BiConsumer<SimulatedWorld, LeaderLeaseQuery> test) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs =
              Ports.portOf(
                  Dcs.class,
                  (_, arguments) -> {
                    queriedLeases.add((LeaseId) arguments[0]);
                    return store.get();
                  });
          Postgres postgres = Ports.port(Postgres.class, _ -> Optional.empty());
          AgentParts parts = Ports.parts(world, dcs, postgres);
          test.accept(world, new LeaderLeaseQuery(parts, world.group("agent")));
        });
  }

  @Test
  void the_remaining_time_counts_from_the_query() {
    run((world, poll) -> {
      Moment before = world.monotonic();
      assertThat(poll.poll(Views.ledBy("node2", LeaseId.of(8)), Optional.empty()))
          .contains(RemainingLease.ofAnswer(LeaseId.of(8), LEFT, before, before));
      assertThat(queriedLeases).containsExactly(LeaseId.of(8));
    });
  }

  @Test
  void while_the_key_is_free_the_former_leaders_lease_is_queried() {
    run((_, poll) -> {
      assertThat(poll.poll(StoreView.EMPTY, Optional.of(LeaseId.of(8)))).isPresent();
      assertThat(poll.poll(Views.ledBy("node1", LeaseId.of(9)), Optional.of(LeaseId.of(8))))
          .isEmpty();
      assertThat(queriedLeases).containsExactly(LeaseId.of(8));
    });
  }

  @Test
  void without_another_leader_or_a_lease_there_is_no_query() {
    run((_, poll) -> {
      assertThat(poll.poll(Views.ledBy("node1", LeaseId.of(8)), Optional.empty())).isEmpty();
      assertThat(poll.poll(StoreView.EMPTY, Optional.empty())).isEmpty();
      assertThat(poll.poll(Views.ledBy("node2", LeaseId.of(0)), Optional.empty())).isEmpty();
      assertThat(queriedLeases).isEmpty();
    });
  }

  @Test
  void an_unknown_lease_or_a_missing_answer_gives_no_result() {
    run((_, poll) -> {
      store = Optional::empty;
      assertThat(poll.poll(Views.ledBy("node2", LeaseId.of(8)), Optional.empty())).isEmpty();
      store =
          () -> {
            throw new PortFailure.Unavailable("no answer");
          };
      assertThat(poll.poll(Views.ledBy("node2", LeaseId.of(8)), Optional.empty())).isEmpty();
    });
  }

  @Test
  void a_late_answer_serves_the_next_cycle_for_the_same_lease_only() {
    run((world, poll) -> {
      Moment before = world.monotonic();
      store =
          () -> {
            world.sleep(LATE);
            return Optional.of(LEFT);
          };
      assertThat(poll.poll(Views.ledBy("node2", LeaseId.of(8)), Optional.empty())).isEmpty();
      world.sleep(LATE);
      assertThat(poll.poll(Views.ledBy("node3", LeaseId.of(9)), Optional.empty())).isEmpty();
      world.sleep(LATE);
      assertThat(
              poll.poll(Views.ledBy("node3", LeaseId.of(9)), Optional.empty())
                  .orElseThrow()
                  .asked())
          .isGreaterThan(before);
    });
  }
}
