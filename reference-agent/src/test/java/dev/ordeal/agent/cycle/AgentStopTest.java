package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.ClusterStatus;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineClaim;
import dev.ordeal.agent.policy.synchronous.SynchronousStandbyExit;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** When an agent that shuts down stops the server of a synchronous standby. */
class AgentStopTest {
  private static final Map<String, Object> CONFIGURATION = Map.of("synchronous_mode", true);
  private static final DynamicSettings SETTINGS = Configured.READER.read(CONFIGURATION, false);
  private static final Duration NEVER = Duration.ofHours(1);

  @Test
  void it_stops_as_soon_as_the_leader_has_removed_it_from_the_key() {
    assertThat(stopsAfter(Duration.ofSeconds(2)))
        .isBetween(Duration.ofSeconds(2), Duration.ofMillis(2_200));
  }

  @Test
  void its_wait_is_limited() {
    Duration patience = SynchronousStandbyExit.timeout(SETTINGS.timing());
    assertThat(stopsAfter(NEVER)).isBetween(patience, patience.plusMillis(200));
  }

  /** The simulated store and server. */
  private static final class Simulated {
    private Set<String> synchronous = Set.of("node1");
    private boolean noSyncPublished;
    private Optional<Moment> stoppedAt = Optional.empty();
    private Consumer<String> watcher = key -> {};
  }

  /** The time from the call to the stop of the server. */
  private static Duration stopsAfter(Duration released) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          var simulated = new Simulated();
          var group = world.group("agent");
          var agent =
              new Agent(
                  Ports.parts(world, Configured.READER, store(simulated), server(world, simulated)),
                  group);
          agent.start();
          world.sleep(Duration.ofSeconds(1));
          Moment called = world.monotonic();
          group.spawn("end", agent::stop);
          world.sleep(released);
          assertThat(simulated.noSyncPublished).isTrue();
          simulated.synchronous = Set.of();
          simulated.watcher.accept("sync");
          world.sleep(Duration.ofMinutes(1));
          group.kill();
          return simulated.stoppedAt.orElseThrow().since(called);
        });
  }

  private static Dcs store(Simulated simulated) {
    return Ports.portOf(
        Dcs.class,
        (method, arguments) ->
            switch (method) {
              case "read" -> ledByAnother(simulated.synchronous);
              case "grantLease" -> LeaseId.of(7);
              case "leaseLeft" -> Optional.empty();
              case "watch" -> {
                simulated.watcher = consumer(arguments[0]);
                yield true;
              }
              case "writeMember" -> {
                simulated.noSyncPublished |= tags(arguments[1]).containsKey("nosync");
                yield true;
              }
              default -> true;
            });
  }

  private static Postgres server(World world, Simulated simulated) {
    return Ports.portOf(
        Postgres.class,
        (method, arguments) ->
            switch (method) {
              case "inspect" -> Blank.server(ServerState.RUNNING);
              case "status", "keptConfiguration", "process" -> Optional.empty();
              case "pendingRestart" -> Map.of();
              case "keepSlots" -> new TreeMap<>();
              case "stop" -> {
                simulated.stoppedAt = Optional.of(world.monotonic());
                yield true;
              }
              default -> false;
            });
  }

  @SuppressWarnings("unchecked")
  private static Consumer<String> consumer(Object onChange) {
    return (Consumer<String>) onChange;
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> tags(Object member) {
    return (Map<String, Object>) ((Map<String, Object>) member).getOrDefault("tags", Map.of());
  }

  private static StoreView ledByAnother(Set<String> synchronous) {
    return new StoreView(
        Optional.of(new LeaderKey("node2", LeaseId.of(8), 5)),
        new TreeMap<>(),
        new StoreView.Configuration(Optional.of(CONFIGURATION), 1),
        Optional.of("71"),
        Optional.empty(),
        new StoreView.Timelines(Optional.empty(), TimelineClaim.NONE),
        0,
        ClusterStatus.UNKNOWN,
        SyncState.of("node2", synchronous, 0, 3),
        Map.of());
  }
}
