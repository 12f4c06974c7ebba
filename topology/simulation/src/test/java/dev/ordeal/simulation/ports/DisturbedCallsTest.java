package dev.ordeal.simulation.ports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.cycle.LivenessProbe;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.control.UpstreamQueries;
import dev.ordeal.agent.postgres.storage.TimelineFork;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DisturbedCallsTest {
  private static final Upstream SOURCE = new Upstream("node1", "node1", 5432, Optional.empty());
  private static final int FAULTS = 300;

  /** What the caller and the port saw of one call. */
  private record Call(boolean tookEffect, boolean failed, boolean late) {}

  private static List<Call> calls(long seed, double share) {
    return SimulatedWorld.compute(
        seed,
        SimulationLimits.USUAL,
        world -> {
          var disturbed = new DisturbedCalls(world, "node2");
          var port = new CountingPort();
          UpstreamQueries queries = disturbed.on(UpstreamQueries.class, port);
          List<Call> calls = new ArrayList<>();
          for (int i = 0; i < FAULTS; i++) {
            Runnable heal = disturbed.disturb(share);
            int before = port.calls;
            long begin = world.nanos();
            boolean failed = false;
            try {
              assertThat(queries.hasWal(SOURCE, 1, new Lsn(1))).isTrue();
            } catch (SQLException e) {
              failed = true;
            }
            heal.run();
            calls.add(new Call(port.calls > before, failed, world.nanos() > begin));
          }
          return calls;
        });
  }

  @Test
  void a_call_fails_before_or_after_its_effect_or_takes_long() {
    assertThat(Set.copyOf(calls(1, 1)))
        .containsExactlyInAnyOrder(
            new Call(true, false, false),
            new Call(true, false, true),
            new Call(true, true, false),
            new Call(false, true, false));
  }

  @Test
  void the_seed_chooses_the_calls() {
    assertThat(calls(1, 0.5)).isEqualTo(calls(1, 0.5)).isNotEqualTo(calls(2, 0.5));
  }

  @Test
  void no_call_is_disturbed_with_a_share_of_zero() {
    assertThat(calls(1, 0)).containsOnly(new Call(true, false, false));
  }

  private static final class CountingPort implements UpstreamQueries {
    private int calls;

    @Override
    public LivenessProbe probe(Upstream source) {
      throw new UnsupportedOperationException();
    }

    @Override
    public TimelineFork.There timelines(Upstream source) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean hasWal(Upstream source, int timeline, Lsn next) {
      calls++;
      return true;
    }
  }
}
