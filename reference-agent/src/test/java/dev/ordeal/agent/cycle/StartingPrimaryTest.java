package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Server;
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
import org.junit.jupiter.api.Test;

/** A leader whose server was started and does not answer yet, for instance in crash recovery. */
class StartingPrimaryTest {
  private static final LeaseId LEASE = LeaseId.of(7);

  @Test
  void stays_guarded_while_it_may_soon_take_writes() {
    assertThat(guardianCalls(Blank.server(ServerState.STARTING)))
        .contains("allowUntil")
        .doesNotContain("release");
  }

  @Test
  void is_released_where_it_starts_as_a_replica() {
    assertThat(guardianCalls(startingAsReplica())).contains("release");
  }

  /** The calls to the guardian once the primary has been replaced by {@code starting}. */
  private static List<String> guardianCalls(Server starting) {
    List<String> calls = new ArrayList<>();
    SimulatedWorld.run(
        1,
        SimulationLimits.USUAL,
        world -> {
          var restarted = world.monotonic().plus(Duration.ofSeconds(5));
          Dcs dcs =
              Ports.port(
                  Dcs.class,
                  method ->
                      switch (method) {
                        case "read" -> Views.ledBy("node1", LEASE);
                        case "grantLease" -> LEASE;
                        default -> true;
                      });
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method ->
                      switch (method) {
                        case "inspect" ->
                            world.monotonic().isBefore(restarted)
                                ? Blank.primary(starting)
                                : starting;
                        case "status", "keptConfiguration", "process" -> Optional.empty();
                        case "pendingRestart" -> Map.of();
                        case "keepSlots" -> new TreeMap<String, Lsn>();
                        case "timelineHistory" -> List.of();
                        default -> false;
                      });
          GuardianControl guard =
              Ports.port(
                  GuardianControl.class,
                  method -> {
                    if (!world.monotonic().isBefore(restarted)) {
                      calls.add(method);
                    }
                    return true;
                  });
          TaskGroup group = world.group("agent");
          AgentParts parts = Ports.parts(world, Configured.READER, dcs, postgres);
          new Agent(Ports.guarded(parts, guard), group).start();
          world.sleep(Duration.ofSeconds(25));
          group.kill();
        });
    return calls;
  }

  private static Server startingAsReplica() {
    Server blank = Blank.server(ServerState.STARTING);
    return new Server(
        blank.state(),
        blank.role(),
        new Server.Data(
            Server.DataDirectory.VALID,
            blank.data().systemIdentifier(),
            blank.data().cleanlyStopped(),
            true,
            blank.data().diskFull()),
        blank.wal(),
        blank.replication());
  }
}
