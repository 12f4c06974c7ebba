package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/**
 * node1 leads; its server crashes and cannot be restarted, for instance because of an unknown
 * parameter.
 */
final class CrashedPrimaryTest {
  private static final Duration SOME_TIME = Duration.ofSeconds(10);

  private static final Duration READ = Duration.ofMillis(100);
  private static final Server PRIMARY =
      new Server(
          ServerState.RUNNING,
          Optional.of(Role.PRIMARY),
          new Server.Data(Server.DataDirectory.VALID, Optional.of("71"), false, false, false),
          new Server.Wal(
              Optional.of(1), Optional.of(new Lsn(1000)), Optional.empty(), Optional.empty()),
          new Server.Replication(Optional.empty(), false, List.of(), ""));

  private static StoreView ledBy(String name) {
    return StandbyLeaderTest.ledBy(name, Optional.of(Map.of("ttl", 5)));
  }

  @Test
  void a_crashed_server_is_started_without_waiting_for_the_store() {
    assertThat(timeToStart(ServerState.CRASHED, Duration.ZERO)).isZero();
  }

  @Test
  void after_a_clean_stop_the_store_is_read_first() {
    assertThat(timeToStart(ServerState.STOPPED, Duration.ZERO)).isEqualTo(READ);
  }

  /** The guardian may have killed it, before the agent has noticed the jump of the clock. */
  @Test
  void after_a_suspension_the_store_is_read_first() {
    assertThat(timeToStart(ServerState.CRASHED, Duration.ofSeconds(1))).isEqualTo(READ);
  }

  private static Duration timeToStart(ServerState end, Duration suspended) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          AtomicReference<Server> server = new AtomicReference<>(PRIMARY);
          List<Runnable> onEnd = new ArrayList<>();
          Mailbox<Moment> cycles = world.mailbox();
          Mailbox<Moment> starts = world.mailbox();
          Dcs dcs =
              Ports.port(
                  Dcs.class,
                  method ->
                      switch (method) {
                        case "read" -> {
                          world.sleep(READ);
                          cycles.put(world.monotonic());
                          yield ledBy("node1");
                        }
                        case "grantLease" -> LeaseId.of(7);
                        default -> true;
                      });
          Postgres postgres =
              Ports.portOf(
                  Postgres.class,
                  (method, arguments) ->
                      switch (method) {
                        case "inspect" -> server.get();
                        case "whenServerEnds" -> onEnd.add((Runnable) arguments[0]);
                        case "startAsPrimary" -> {
                          starts.put(world.monotonic());
                          server.set(PRIMARY);
                          yield true;
                        }
                        case "status", "keptConfiguration", "process" -> Optional.empty();
                        case "pendingRestart" -> Map.of();
                        case "keepSlots" -> new TreeMap<String, Lsn>();
                        case "timelineHistory" -> List.of();
                        default -> false;
                      });
          TaskGroup group = world.group("agent");
          var ahead = new AtomicReference<>(Duration.ZERO);
          World clocks =
              (World)
                  Proxy.newProxyInstance(
                      World.class.getClassLoader(),
                      new Class<?>[] {World.class},
                      (_, method, arguments) ->
                          method.getName().equals("wallClock")
                              ? world.wallClock().plus(ahead.get())
                              : method.invoke(world, arguments));
          new Agent(Ports.parts(clocks, Configured.READER, dcs, postgres), group).start();
          for (int cycle = 0; cycle < 5; cycle++) {
            assertThat(cycles.take(SOME_TIME)).isPresent();
          }
          world.sleep(READ);

          Server down = Blank.down(PRIMARY);
          server.set(new Server(end, down.role(), down.data(), down.wal(), down.replication()));
          ahead.set(suspended);
          Moment ended = world.monotonic();
          onEnd.forEach(Runnable::run);
          Duration waited = starts.take(SOME_TIME).orElseThrow().since(ended);
          group.kill();
          return waited;
        });
  }

  @Test
  void the_role_changes_before_the_key_is_released_and_the_callback_runs_afterwards() {
    List<String> done = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          AtomicReference<StoreView> store = new AtomicReference<>(ledBy("node1"));
          AtomicReference<Server> server = new AtomicReference<>(PRIMARY);
          List<Agent> agent = new ArrayList<>();
          Dcs dcs =
              Ports.port(
                  Dcs.class,
                  method ->
                      switch (method) {
                        case "read" -> store.get();
                        case "grantLease" -> LeaseId.of(7);
                        case "leaseLeft" -> Optional.empty();
                        case "releaseLeaderKey" -> {
                          store.set(ledBy("node2"));
                          yield done.add(
                              method
                                  + " as "
                                  + agent.getFirst().requests().snapshot().role().text());
                        }
                        default -> true;
                      });
          Postgres postgres =
              Ports.portOf(
                  Postgres.class,
                  (method, arguments) ->
                      switch (method) {
                        case "inspect" -> server.get();
                        case "startAsPrimary", "startAsReplica" ->
                            throw new PortFailure.Refused("FATAL");
                        case "callback" ->
                            done.add(arguments[0] + " " + ((MemberRole) arguments[1]).text());
                        case "status", "keptConfiguration", "process", "compareWal" ->
                            Optional.empty();
                        case "pendingRestart" -> Map.of();
                        case "keepSlots" -> new TreeMap<String, Lsn>();
                        case "timelineHistory", "removeFragments" -> List.of();
                        default -> false;
                      });
          TaskGroup group = world.group("agent");
          agent.add(new Agent(Ports.parts(world, Configured.READER, dcs, postgres), group));
          agent.getFirst().start();
          world.sleep(SOME_TIME);
          assertThat(done).isEmpty();
          server.set(Blank.down(PRIMARY));
          world.sleep(SOME_TIME);
          group.kill();
        });
    assertThat(done).containsExactly("releaseLeaderKey as demoted", "on_role_change demoted");
  }
}
