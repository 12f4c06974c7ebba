package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** The slots of node1 in failsafe mode, after the loss of the store. */
class FailsafeSlotsTest {
  private static final Duration WHILE = Duration.ofSeconds(30);
  private static final Server PRIMARY = Blank.primary(Blank.server(ServerState.RUNNING));

  /** The arguments of one maintenance of the slots. */
  private record Kept(boolean leads, Map<String, Lsn> positions) {}

  @Test
  void a_replica_uses_the_positions_that_the_leader_sends() {
    List<Kept> kept = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var group = world.group("agent");
          Postgres postgres = server(StandbyLeaderTest.REPLICA, kept, new AtomicLong());
          Dcs dcs = storeUntil(world, ledBy("node2"));
          var agent = new Agent(Ports.parts(world, Configured.READER, dcs, postgres), group);
          agent.start();
          world.sleep(WHILE);
          kept.clear();
          for (long position = 800; position <= 900; position += 100) {
            agent
                .requests()
                .failsafe(Map.of("name", "node2", "slots", Map.of("feed", position, "odd", "x")));
            world.sleep(WHILE.dividedBy(2));
          }
          group.kill();
        });
    assertThat(kept)
        .contains(
            new Kept(false, Map.of("feed", new Lsn(800))),
            new Kept(false, Map.of("feed", new Lsn(900))));
  }

  @Test
  void a_replica_does_not_accept_in_the_place_of_another_member() {
    List<Boolean> accepted = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var group = world.group("agent");
          Postgres postgres =
              server(StandbyLeaderTest.REPLICA, new ArrayList<>(), new AtomicLong());
          Dcs dcs = storeUntil(world, ledBy("node2"));
          var agent = new Agent(Ports.parts(world, Configured.READER, dcs, postgres), group);
          agent.start();
          world.sleep(WHILE);
          for (String member : List.of("node3", "node1")) {
            Map<String, Object> body = Map.of("name", "node2", "to", Map.of("name", member));
            accepted.add(agent.requests().failsafe(body).done());
          }
          group.kill();
        });
    assertThat(accepted).containsExactly(false, true);
  }

  @Test
  void a_leader_sends_its_slot_positions_and_receives_those_of_the_members() {
    List<Kept> kept = new ArrayList<>();
    List<Map<String, Lsn>> sentSlots = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var group = world.group("agent");
          AtomicLong feed = new AtomicLong(100);
          Postgres postgres = server(PRIMARY, kept, feed);
          BiFunction<String, Object[], Object> others =
              (method, arguments) -> {
                if (!method.equals("sendFailsafe")) {
                  return new TreeMap<>();
                }
                Map<?, ?> body = (Map<?, ?>) arguments[1];
                sentSlots.add(SlotPositions.read(Optional.ofNullable(body.get("slots"))));
                hears(arguments[3]).accept("node-2", new Lsn(950));
                return true;
              };
          var parts =
              Ports.parts(world, Configured.READER, storeUntil(world, ledBy("node1")), postgres);
          new Agent(Ports.beside(parts, Ports.portOf(Peers.class, others)), group).start();
          world.sleep(WHILE);
          feed.set(700);
          world.sleep(WHILE);
          group.kill();
        });
    assertThat(sentSlots.getFirst()).containsEntry("feed", new Lsn(100));
    assertThat(sentSlots.getLast()).containsEntry("feed", new Lsn(700));
    assertThat(kept.getLast()).isEqualTo(new Kept(true, Map.of("node_2", new Lsn(950))));
  }

  @SuppressWarnings("unchecked")
  private static BiConsumer<String, Lsn> hears(Object argument) {
    return (BiConsumer<String, Lsn>) argument;
  }

  private static Postgres server(Server server, List<Kept> kept, AtomicLong feed) {
    return Ports.portOf(
        Postgres.class,
        (method, arguments) ->
            switch (method) {
              case "inspect" -> server;
              case "status", "keptConfiguration", "process", "compareWal", "isLeftBehind" ->
                  Optional.empty();
              case "pendingRestart" -> Map.of();
              case "timelineHistory", "removeFragments" -> List.of();
              case "keepSlots" -> {
                StoreView store = (StoreView) arguments[0];
                kept.add(new Kept((boolean) arguments[1], store.status().slots()));
                yield new TreeMap<>(Map.of("feed", new Lsn(feed.get())));
              }
              default -> false;
            });
  }

  /** A store that answers for ten seconds. */
  private static Dcs storeUntil(SimulatedWorld world, StoreView view) {
    var end = world.monotonic().plus(Duration.ofSeconds(10));
    return Ports.portOf(
        Dcs.class,
        (method, arguments) -> {
          if (method.equals("watch") || method.equals("useTiming")) {
            return true;
          }
          if (world.monotonic().isAfter(end)) {
            world.sleep(Duration.ofSeconds(1));
            throw new PortFailure.Unavailable("no store");
          }
          return switch (method) {
            case "read" -> view;
            case "grantLease" -> LeaseId.of(7);
            case "leaseLeft" -> Optional.empty();
            default -> true;
          };
        });
  }

  private static StoreView ledBy(String leader) {
    return Views.inFailsafeMode(
        leader,
        Map.of("ttl", 20, "loop_wait", 2, "retry_timeout", 3),
        List.of(Member.unknown("node1"), Member.unknown("node-2")));
  }
}
