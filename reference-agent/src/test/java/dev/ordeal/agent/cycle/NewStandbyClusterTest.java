package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** A node with existing data whose configuration makes the new cluster a standby cluster. */
class NewStandbyClusterTest {
  private static final Map<String, Object> FOLLOWING =
      Map.of("ttl", 5, "standby_cluster", Map.of("host", "far"));

  /** At that time the cluster has a system identifier, but no key config yet. */
  @Test
  void a_replica_becomes_its_standby_leader_without_a_promotion() {
    List<String> done = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var store =
              new Object() {
                Optional<String> initialize = Optional.empty();
                Optional<LeaderKey> leader = Optional.empty();
                Optional<Map<String, Object>> configuration = Optional.empty();
              };
          BiFunction<String, Object[], Object> answers =
              (method, arguments) ->
                  switch (method) {
                    case "read" -> holding(store.initialize, store.leader, store.configuration);
                    case "grantLease" -> LeaseId.of(7);
                    case "leaseLeft" -> Optional.empty();
                    case "createInitialize" -> {
                      store.initialize = Optional.of(String.valueOf(arguments[1]));
                      yield true;
                    }
                    case "takeLeaderKey", "takeLeaderKeyToBePromoted" -> {
                      store.leader = Optional.of(new LeaderKey("node1", LeaseId.of(7), 5));
                      yield done.add(method);
                    }
                    case "replaceConfiguration" -> {
                      store.configuration =
                          Optional.of(FOLLOWING.equals(arguments[0]) ? FOLLOWING : Map.of());
                      yield done.add("configured " + FOLLOWING.equals(arguments[0]));
                    }
                    default -> true;
                  };
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method ->
                      switch (method) {
                        case "inspect" -> StandbyLeaderTest.REPLICA;
                        case "status", "keptConfiguration", "process", "compareWal" ->
                            Optional.empty();
                        case "pendingRestart" -> Map.of();
                        case "keepSlots" -> new TreeMap<>();
                        case "removeFragments" -> List.of();
                        case "promote" -> {
                          done.add(method);
                          world.sleep(Duration.ofHours(1));
                          yield true;
                        }
                        default -> false;
                      });
          var group = world.group("agent");
          var parts =
              Ports.parts(world, Configured.READER, Ports.portOf(Dcs.class, answers), postgres);
          new Agent(Ports.bootstrapping(parts, FOLLOWING), group).start();
          world.sleep(Duration.ofMinutes(2));
          group.kill();
        });
    assertThat(done).containsExactly("takeLeaderKey", "configured true");
  }

  private static StoreView holding(
      Optional<String> initialize,
      Optional<LeaderKey> leader,
      Optional<Map<String, Object>> configuration) {
    StoreView rest = StoreView.EMPTY;
    return new StoreView(
        leader,
        rest.members(),
        new StoreView.Configuration(configuration, rest.configuration().revision()),
        initialize,
        rest.failover(),
        rest.timelines(),
        rest.released(),
        rest.status(),
        rest.sync(),
        rest.failsafe());
  }
}
