package dev.ordeal.agent.cycle;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.names.Lsn;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/**
 * An agent that starts beside a running primary, whose key still has the previous agent's lease.
 */
class AdoptedPrimaryTest {
  private static final LeaseId BEFORE = LeaseId.of(6);
  private static final LeaseId MINE = LeaseId.of(7);
  private static final Duration GRANTING = Duration.ofMillis(20);
  private static final Duration MOVING = Duration.ofSeconds(2);

  /**
   * The agent's own lease does not keep the key alive, so a deadline derived from it would be too
   * late. Having no lease yet is no reason to stop the server.
   */
  @Test
  void the_guardian_keeps_its_deadline_until_the_key_is_under_the_new_lease() {
    List<String> calls = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          AtomicReference<LeaseId> lease = new AtomicReference<>(BEFORE);
          Dcs dcs =
              Ports.port(
                  Dcs.class,
                  method ->
                      switch (method) {
                        case "read" -> Views.ledBy("node1", requireNonNull(lease.get()));
                        case "grantLease" -> {
                          world.sleep(GRANTING);
                          yield MINE;
                        }
                        case "moveLeaderKey" -> {
                          world.sleep(MOVING);
                          lease.set(MINE);
                          yield calls.add("moved");
                        }
                        default -> true;
                      });
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method ->
                      switch (method) {
                        case "inspect" -> Blank.primary(Blank.server(ServerState.RUNNING));
                        case "status", "keptConfiguration", "process" -> Optional.empty();
                        case "pendingRestart" -> Map.of();
                        case "keepSlots" -> new TreeMap<String, Lsn>();
                        case "timelineHistory" -> List.of();
                        case "stop" -> calls.add(method);
                        default -> false;
                      });
          GuardianControl guard =
              Ports.port(
                  GuardianControl.class,
                  method -> {
                    calls.add(method);
                    return true;
                  });
          TaskGroup group = world.group("agent");
          AgentParts parts = Ports.parts(world, Configured.READER, dcs, postgres);
          new Agent(Ports.guarded(parts, guard), group).start();
          world.sleep(MOVING.multipliedBy(2));
          group.kill();
        });
    assertThat(calls).contains("moved", "allowUntil");
    assertThat(calls.indexOf("allowUntil")).isGreaterThan(calls.indexOf("moved"));
    assertThat(calls).doesNotContain("release", "stop");
  }
}
