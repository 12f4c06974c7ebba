package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Policy;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A job stops the primary while a cycle works on what it observed before. */
class DemotedDuringCycleTest {
  private static final Decision DEMOTE =
      new Decision("demote", "", List.of(new Action.Demote(StopMode.FAST, true)));
  private static final Decision WAIT = new Decision("wait", "", List.of(new Action.WakeUp()));
  private static final Server PRIMARY = Blank.primary(Blank.server(ServerState.RUNNING));
  private static final Duration STOP = Duration.ofMillis(100);

  /** Otherwise the other members would see a primary beside the free key, and not stand. */
  @Test
  void the_cycle_does_not_make_it_a_primary_again() {
    NodeSnapshot snapshot =
        SimulatedWorld.compute(
            1,
            SimulationLimits.USUAL,
            world -> {
              AtomicInteger cycles = new AtomicInteger();
              AtomicBoolean stopped = new AtomicBoolean();
              Policy policy =
                  _ -> {
                    if (cycles.incrementAndGet() == 1) {
                      return DEMOTE;
                    }
                    // This cycle has observed the primary, and takes longer than the stop.
                    world.sleep(STOP.multipliedBy(2));
                    return WAIT;
                  };
              Dcs dcs =
                  Ports.dcs(
                      Views.ledBy("node1"),
                      method -> {
                        if (method.equals("releaseLeaderKey")) {
                          world.sleep(Duration.ofHours(1));
                        }
                        return true;
                      });
              Postgres postgres =
                  Ports.port(
                      Postgres.class,
                      method ->
                          switch (method) {
                            case "inspect" -> stopped.get() ? Blank.down(PRIMARY) : PRIMARY;
                            case "stop" -> {
                              world.sleep(STOP);
                              yield stopped.getAndSet(true);
                            }
                            case "status", "keptConfiguration", "process" -> Optional.empty();
                            case "pendingRestart" -> Map.of();
                            case "keepSlots" -> new TreeMap<String, Lsn>();
                            default -> false;
                          });
              TaskGroup group = world.group("agent");
              Agent agent = new Agent(Ports.parts(world, policy, dcs, postgres), group);
              agent.start();
              agent.requests().wake();
              world.sleep(STOP.multipliedBy(2).plusMillis(20));
              NodeSnapshot found = agent.requests().snapshot();
              group.kill();
              assertThat(cycles).hasValueGreaterThan(1);
              return found;
            });
    assertThat(snapshot.role()).isEqualTo(MemberRole.DEMOTED);
    assertThat(snapshot.server().isPrimary()).isFalse();
  }
}
