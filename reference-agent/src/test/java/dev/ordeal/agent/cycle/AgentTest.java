package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Policy;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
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
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The snapshot of a cycle that took the key, before the next cycle. */
class AgentTest {
  private static final Decision RACE =
      new Decision("leader-race", "", List.of(new Action.TakeLeaderKey(), new Action.Promote()));
  private static final Decision NOTHING = new Decision("nothing", "", List.of());

  /** Duration of the end of a cycle, including its last write to the store. */
  private static final Duration CYCLE = Duration.ofMillis(200);

  @Test
  void a_node_that_took_the_key_leads_before_the_next_read_of_the_store() {
    assertThat(afterTheRace(CYCLE.multipliedBy(2)).leads()).isTrue();
  }

  @Test
  void a_node_promoted_during_the_cycle_is_a_primary_after_it() {
    Found found = afterTheRace(CYCLE.dividedBy(4));
    assertThat(found.leads()).isTrue();
    assertThat(found.isPrimary()).isTrue();
  }

  @Test
  void only_the_winner_of_a_race_logs_that_it_was_promoted() {
    assertThat(logOfRace(true)).contains("promoted self [leader-race]");
    assertThat(logOfRace(false))
        .contains("tried and failed to obtain the leader lock [leader-race]")
        .doesNotContain("promoted self [leader-race]");
  }

  @Test
  void an_idle_leader_logs_its_decision_once() {
    List<Object> lines = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs = Ports.port(Dcs.class, method -> store(world, new AtomicInteger(), method));
          Postgres postgres = Ports.port(Postgres.class, method -> server(world, CYCLE, method));
          Policy policy = _ -> new Decision("leading", "idle", List.of(new Action.WriteStatus()));
          AgentMessages log = Ports.portOf(AgentMessages.class, (_, words) -> lines.add(words[0]));
          TaskGroup group = world.group("agent");
          new Agent(Ports.logging(Ports.parts(world, policy, dcs, postgres), log), group).start();
          world.sleep(Duration.ofSeconds(5));
          group.kill();
        });
    assertThat(lines).containsOnlyOnce("idle [leading]");
  }

  private static List<Object> logOfRace(boolean wins) {
    List<Object> lines = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          AtomicInteger looks = new AtomicInteger();
          Dcs dcs =
              Ports.port(
                  Dcs.class,
                  method ->
                      method.startsWith("takeLeaderKey") ? wins : store(world, looks, method));
          Postgres postgres = Ports.port(Postgres.class, method -> server(world, CYCLE, method));
          Policy policy = _ -> new Decision(RACE.rule(), "promoted self", RACE.actions());
          AgentMessages log = Ports.portOf(AgentMessages.class, (_, words) -> lines.add(words[0]));
          TaskGroup group = world.group("agent");
          new Agent(Ports.logging(Ports.parts(world, policy, dcs, postgres), log), group).start();
          world.sleep(CYCLE.multipliedBy(4));
          group.kill();
        });
    return lines;
  }

  /** Otherwise the node would be lost permanently without a message. */
  @Test
  void a_cycle_interrupted_by_a_bug_is_followed_by_another() {
    List<String> messages = new ArrayList<>();
    AtomicInteger decisions = new AtomicInteger();
    Policy policy =
        seen -> {
          switch (decisions.incrementAndGet()) {
            case 1 -> throw new IllegalStateException("a mistake");
            case 2 -> throw new StackOverflowError("a value that is too deep");
            default -> {
              return NOTHING;
            }
          }
        };
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs = Ports.port(Dcs.class, method -> store(world, new AtomicInteger(), method));
          Postgres postgres = Ports.port(Postgres.class, method -> server(world, CYCLE, method));
          AgentParts parts = Ports.parts(world, policy, dcs, postgres);
          TaskGroup group = world.group("agent");
          new Agent(Ports.logging(parts, Ports.port(AgentMessages.class, messages::add)), group)
              .start();
          world.sleep(Duration.ofSeconds(5));
          group.kill();
        });
    assertThat(messages).filteredOn("internalError"::equals).hasSize(2);
    assertThat(decisions).hasValueGreaterThan(2);
  }

  @Test
  void the_end_of_a_job_is_noticed_while_every_cycle_fails() {
    List<Boolean> busy = new ArrayList<>();
    Policy policy =
        seen -> {
          busy.add(seen.job().isPresent());
          if (busy.size() > 1) {
            throw new IllegalStateException("a mistake");
          }
          return RACE;
        };
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          Dcs dcs = Ports.port(Dcs.class, method -> store(world, new AtomicInteger(), method));
          Postgres postgres =
              Ports.port(Postgres.class, method -> server(world, Duration.ofSeconds(2), method));
          TaskGroup group = world.group("agent");
          AgentMessages log = Ports.port(AgentMessages.class, _ -> true);
          new Agent(Ports.logging(Ports.parts(world, policy, dcs, postgres), log), group).start();
          world.sleep(Duration.ofSeconds(6));
          group.kill();
        });
    assertThat(busy).contains(true).endsWith(false);
  }

  private record Found(boolean leads, boolean isPrimary) {}

  private static Found afterTheRace(Duration promotion) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          Policy policy =
              seen -> seen.store().leader().isEmpty() && seen.job().isEmpty() ? RACE : NOTHING;
          AtomicInteger looks = new AtomicInteger();
          Dcs dcs = Ports.port(Dcs.class, method -> store(world, looks, method));
          Postgres postgres =
              Ports.port(Postgres.class, method -> server(world, promotion, method));
          TaskGroup group = world.group("agent");
          Agent agent = new Agent(Ports.parts(world, policy, dcs, postgres), group);
          agent.start();
          world.sleep(CYCLE.multipliedBy(4));
          NodeSnapshot snapshot = agent.requests().snapshot();
          group.kill();
          return new Found(snapshot.leads(world.monotonic()), snapshot.server().isPrimary());
        });
  }

  /** The second read of the store never ends. */
  private static Object store(World world, AtomicInteger looks, String method) {
    return switch (method) {
      case "read" -> {
        if (looks.getAndIncrement() > 0) {
          world.sleep(Duration.ofHours(1));
        }
        yield StoreView.EMPTY;
      }
      case "grantLease" -> LeaseId.of(7);
      case "writeMember" -> {
        world.sleep(CYCLE);
        yield true;
      }
      case "writeSync" -> OptionalLong.empty();
      default -> true;
    };
  }

  private static Object server(World world, Duration promotion, String method) {
    return switch (method) {
      case "inspect" -> Blank.server(ServerState.RUNNING);
      case "status", "keptConfiguration", "process" -> Optional.empty();
      case "pendingRestart" -> Map.of();
      case "keepSlots" -> new TreeMap<String, Lsn>();
      case "removeFragments" -> List.of();
      case "promote" -> {
        world.sleep(promotion);
        yield true;
      }
      default -> false;
    };
  }
}
