package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.json.Json;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Tags;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** When a node writes its member key. */
class MemberKeyTest {
  private static final LeaseId LEASE = LeaseId.of(7);
  private static final Duration AT_REST = Duration.ofMinutes(2);

  /** A store with one member key, as JSON text. */
  private static final class Store {
    final List<String> written = new ArrayList<>();
    Optional<String> value = Optional.empty();
    LeaseId lease = LEASE;

    StoreView view() {
      return value.map(text -> Views.with(member(text))).orElse(StoreView.EMPTY);
    }

    private Member member(String text) {
      return new Member(
          "node1",
          "",
          "",
          "running",
          MemberRole.REPLICA,
          Tags.NONE,
          new Member.Replication(Optional.empty(), Optional.empty(), Optional.empty()),
          Json.object(text).orElseThrow(),
          lease);
    }

    Object answer(String method, Object[] arguments) {
      return switch (method) {
        case "read" -> view();
        case "grantLease" -> LEASE;
        case "leaseLeft" -> Optional.empty();
        case "writeMember" -> {
          String text = Json.text(arguments[1]);
          written.add(text);
          value = Optional.of(text);
          lease = LEASE;
          yield true;
        }
        default -> true;
      };
    }
  }

  /** The writes of an agent whose server does not change; {@code meanwhile} runs halfway. */
  private static Store after(Consumer<Store> meanwhile) {
    return after((store, _) -> meanwhile.accept(store));
  }

  private static Store after(BiConsumer<Store, Requests> meanwhile) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          var store = new Store();
          Postgres postgres = Ports.port(Postgres.class, MemberKeyTest::server);
          TaskGroup group = world.group("agent");
          Dcs dcs = Ports.portOf(Dcs.class, store::answer);
          var agent = new Agent(Ports.parts(world, dcs, postgres), group);
          agent.start();
          world.sleep(AT_REST);
          store.written.clear();
          meanwhile.accept(store, agent.requests());
          world.sleep(AT_REST);
          group.kill();
          return store;
        });
  }

  private static Object server(String method) {
    return switch (method) {
      case "inspect" -> Blank.server(ServerState.RUNNING);
      case "status", "keptConfiguration", "process" -> Optional.empty();
      case "pendingRestart" -> Map.of();
      case "keepSlots" -> new TreeMap<>();
      default -> false;
    };
  }

  @Test
  void an_unchanged_value_is_not_written_again() {
    assertThat(after(_ -> {}).written).isEmpty();
  }

  /** A request that had timed out takes effect late and reverts a newer value. */
  @Test
  void an_older_value_that_returns_is_overwritten() {
    Store store = after(late -> late.value = Optional.of("{\"state\": \"starting\"}"));
    assertThat(store.written).hasSize(1);
    assertThat(store.value.orElseThrow()).contains("\"running\"");
  }

  @Test
  void a_key_under_another_lease_is_written_again() {
    Store store = after(late -> late.lease = LeaseId.of(6));
    assertThat(store.written).hasSize(1);
    assertThat(store.lease).isEqualTo(LEASE);
  }

  /** patronictl reads it there as soon as the agent has answered. */
  @Test
  void a_scheduled_restart_is_told_before_the_answer() {
    var later = Instant.parse("2099-01-01T00:00:00Z");
    List<String> told = new ArrayList<>();
    after((store, requests) -> {
      assertThat(requests.scheduleRestart(later, Map.of())).isTrue();
      told.add(store.value.orElseThrow());
      assertThat(requests.cancelScheduledRestart()).isTrue();
      told.add(store.value.orElseThrow());
    });
    assertThat(told.getFirst()).contains("\"scheduled_restart\":{\"schedule\":\"2099-01-01T");
    assertThat(told.getLast()).doesNotContain("scheduled_restart");
  }
}
