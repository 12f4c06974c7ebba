package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The worst moment for a store to go away is just after a read: the member key is then written in
 * vain before the next read can tell.
 */
class FailsafeInTimeTest {
  private static final Duration SAMPLING = Duration.ofMillis(10);
  private static final Duration ANSWER = Duration.ofMillis(50);

  /** Long enough that the lease may be renewed between a read and the write that ends its cycle. */
  private static final Duration SLOTS = Duration.ofMillis(150);

  private static final Duration OUTAGE = Duration.ofSeconds(15);

  /**
   * Renewals and cycles drift against each other, so each number means another age of the lease.
   */
  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6, 7, 8, 9, 10})
  void a_leader_stays_one_for_the_proxy_until_the_members_agree(int lastWrite) {
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var group = world.group("agent");
          var store = new Store(world, lastWrite);
          Postgres postgres = Ports.port(Postgres.class, method -> server(world, method));
          var parts =
              Ports.parts(
                  world, Configured.READER, Ports.portOf(Dcs.class, store::answer), postgres);
          Peers agreeing =
              Ports.port(
                  Peers.class,
                  method -> {
                    world.sleep(ANSWER);
                    return true;
                  });
          var agent = new Agent(Ports.beside(parts, agreeing), group);
          agent.start();
          while (!store.away) {
            world.sleep(SAMPLING);
          }
          List<Moment> without = new ArrayList<>();
          Moment end = world.monotonic().plus(OUTAGE);
          while (world.monotonic().isBefore(end)) {
            Moment now = world.monotonic();
            if (!agent.requests().snapshot().leads(now)) {
              without.add(now);
            }
            world.sleep(SAMPLING);
          }
          assertThat(agent.requests().snapshot().leadership().failsafeActive()).isTrue();
          assertThat(without).isEmpty();
          group.kill();
        });
  }

  private static Object server(SimulatedWorld world, String method) {
    return switch (method) {
      case "inspect" -> Blank.primary(Blank.server(ServerState.RUNNING));
      case "status", "keptConfiguration", "process", "compareWal", "isLeftBehind" ->
          Optional.empty();
      case "timelineHistory", "removeFragments" -> List.of();
      case "keepSlots" -> {
        world.sleep(SLOTS);
        yield new TreeMap<String, Lsn>();
      }
      // The member key changes in every cycle.
      case "pendingRestart" -> Map.of("at " + world.monotonic(), Map.of());
      default -> false;
    };
  }

  /** A store that goes away for good when the member key is written for the last time. */
  private static final class Store {
    private final SimulatedWorld world;
    private final int lastWrite;
    private int writes;
    private Duration limit = Duration.ZERO;
    private Duration renewalLimit = Duration.ZERO;
    private boolean away;

    Store(SimulatedWorld world, int lastWrite) {
      this.world = world;
      this.lastWrite = lastWrite;
    }

    Object answer(String method, Object[] arguments) {
      if (method.equals("useTiming")) {
        limit = (Duration) arguments[0];
        renewalLimit = (Duration) arguments[1];
        return true;
      }
      if (method.equals("watch")) {
        return true;
      }
      if (method.equals("writeMember")) {
        writes++;
        away |= writes == lastWrite;
      }
      if (away) {
        world.sleep(method.equals("renewLease") ? renewalLimit : limit);
        throw new PortFailure.Unavailable("no answer in time");
      }
      return switch (method) {
        case "read" -> ledByNode1();
        case "grantLease" -> LeaseId.of(7);
        case "leaseLeft" -> Optional.empty();
        default -> true;
      };
    }
  }

  private static StoreView ledByNode1() {
    return Views.inFailsafeMode(
        "node1",
        Map.of("ttl", 5, "loop_wait", 1, "retry_timeout", 2),
        List.of(member("node1"), member("node2")));
  }

  /** Members without the field {@code agent} would raise the times to Patroni's least. */
  private static Member member(String name) {
    Member unknown = Member.unknown(name);
    return new Member(
        name,
        unknown.connectUrl(),
        unknown.apiUrl(),
        "running",
        unknown.role(),
        unknown.tags(),
        unknown.replication(),
        Map.of("agent", "reference"),
        LeaseId.of(7));
  }
}
