package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Policy;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A cycle after a request that the store did not answer in time. */
class HeldUpCycleTest {
  private static final Duration RETRY = DynamicSettings.DEFAULTS.timing().retryTimeout();
  private static final Decision WRITES =
      new Decision("leading", "", List.of(new Action.ClearFailover(1)));

  /** The agent's requests to the store, in order; the member key's value changes in every cycle. */
  private static List<String> requests(Duration waits, Duration until) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          List<String> requests = new ArrayList<>();
          Policy policy = _ -> WRITES;
          Dcs dcs = Ports.port(Dcs.class, method -> store(world, waits, requests, method));
          Postgres postgres = Ports.port(Postgres.class, method -> server(world, method));
          TaskGroup group = world.group("agent");
          new Agent(Ports.parts(world, policy, dcs, postgres), group).start();
          world.sleep(until);
          group.kill();
          return requests.stream()
              .filter(call -> List.of("read", "clearFailover", "writeMember").contains(call))
              .toList();
        });
  }

  private static Object store(World world, Duration waits, List<String> requests, String method) {
    requests.add(method);
    return switch (method) {
      case "read" -> Views.with(Member.unknown("node1").under(LeaseId.of(7)));
      case "grantLease" -> LeaseId.of(7);
      case "clearFailover" -> {
        world.sleep(waits);
        throw new PortFailure.Unavailable("no answer in time");
      }
      default -> true;
    };
  }

  private static Object server(World world, String method) {
    return switch (method) {
      case "inspect" -> Blank.server(ServerState.RUNNING);
      case "status", "keptConfiguration", "process" -> Optional.empty();
      case "keepSlots" -> new TreeMap<String, Lsn>();
      case "pendingRestart" -> Map.of("at " + world.monotonic(), Map.of());
      default -> false;
    };
  }

  @Test
  void an_existing_member_key_is_not_rewritten_in_this_cycle() {
    assertThat(requests(RETRY, RETRY.multipliedBy(3)))
        .startsWith("read", "clearFailover", "read", "clearFailover", "read");
  }

  @Test
  void without_a_delay_it_is_written_at_once() {
    assertThat(requests(Duration.ofMillis(1), RETRY.multipliedBy(3)))
        .startsWith("read", "clearFailover", "writeMember", "read", "clearFailover", "writeMember");
  }
}
