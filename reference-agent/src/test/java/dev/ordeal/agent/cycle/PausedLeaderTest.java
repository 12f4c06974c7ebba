package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Whether a leader still reports itself as leader when its key exists but renewals get no answer.
 */
class PausedLeaderTest {
  private static final Duration LONGER_THAN_A_LEASE = Duration.ofMinutes(1);

  /**
   * The store is back, but the lease is not renewed yet: proxies must not remove the only leader.
   */
  @Test
  void in_maintenance_mode_it_leads_without_a_valid_lease() {
    assertThat(leads(true)).isTrue();
  }

  @Test
  void otherwise_it_leads_no_longer_than_its_lease() {
    assertThat(leads(false)).isFalse();
  }

  private static boolean leads(boolean paused) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs =
              Ports.dcs(
                  Views.ledBy("node1"),
                  method -> {
                    if (method.equals("renewLease")) {
                      throw new PortFailure.Unavailable("no answer");
                    }
                    return true;
                  });
          Postgres postgres = Ports.port(Postgres.class, method -> server(world, paused, method));
          TaskGroup group = world.group("agent");
          Agent agent = new Agent(Ports.parts(world, Configured.READER, dcs, postgres), group);
          agent.start();
          world.sleep(LONGER_THAN_A_LEASE);
          boolean leads = agent.requests().snapshot().leads(world.monotonic());
          group.kill();
          return leads;
        });
  }

  private static Object server(World world, boolean paused, String method) {
    return switch (method) {
      case "inspect" -> Blank.primary(Blank.server(ServerState.RUNNING));
      case "keptConfiguration" -> Optional.of(Map.of("pause", paused));
      case "status", "process" -> Optional.empty();
      case "pendingRestart" -> Map.of();
      case "keepSlots" -> new TreeMap<String, Lsn>();
      case "timelineHistory" -> List.of();
      case "stop" -> {
        world.sleep(Duration.ofSeconds(1));
        yield true;
      }
      default -> false;
    };
  }
}
