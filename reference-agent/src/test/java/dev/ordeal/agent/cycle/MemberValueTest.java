package dev.ordeal.agent.cycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import dev.ordeal.world.SimulatedWorld;
import dev.ordeal.world.SimulationLimits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The value that a node publishes in its member key. */
class MemberValueTest {
  private static final Map<String, Object> ARCHIVE =
      Map.of("postgresql", Map.of("recovery_conf", Map.of("restore_command", "cp /a/%f %p")));

  @Test
  void a_replica_publishes_the_source_of_its_wal() {
    assertThat(replicationState(true, ARCHIVE)).contains("streaming");
    assertThat(replicationState(false, ARCHIVE)).contains("in archive recovery");
    assertThat(replicationState(false, Map.of())).isEmpty();
  }

  private static Optional<Object> replicationState(
      boolean streaming, Map<String, Object> configuration) {
    return SimulatedWorld.compute(
        1,
        SimulationLimits.USUAL,
        world -> {
          Map<Object, Object> written = new TreeMap<>();
          Dcs dcs =
              Ports.portOf(
                  Dcs.class,
                  (method, arguments) ->
                      switch (method) {
                        case "read" -> StoreView.EMPTY;
                        case "grantLease" -> LeaseId.of(7);
                        case "leaseLeft" -> Optional.empty();
                        case "writeMember" -> {
                          written.clear();
                          written.putAll((Map<?, ?>) arguments[1]);
                          yield true;
                        }
                        default -> true;
                      });
          Postgres postgres =
              Ports.port(
                  Postgres.class,
                  method ->
                      switch (method) {
                        case "inspect" -> replica(streaming);
                        case "status", "keptConfiguration", "process" -> Optional.empty();
                        case "pendingRestart" -> Map.of();
                        case "keepSlots" -> new TreeMap<>();
                        case "removeFragments" -> List.of();
                        default -> false;
                      });
          var group = world.group("agent");
          var parts = Ports.parts(world, Configured.READER, dcs, postgres);
          new Agent(Ports.bootstrapping(parts, configuration), group).start();
          world.sleep(Duration.ofSeconds(5));
          group.kill();
          return Optional.ofNullable(written.get("replication_state"));
        });
  }

  private static Server replica(boolean streaming) {
    return new Server(
        ServerState.RUNNING,
        Optional.of(Role.REPLICA),
        new Server.Data(Server.DataDirectory.VALID, Optional.of("71"), false, true, false),
        new Server.Wal(
            Optional.of(1),
            Optional.of(new Lsn(1000)),
            Optional.of(new Lsn(1000)),
            Optional.of(new Lsn(1000))),
        new Server.Replication(Optional.empty(), streaming, List.of(), ""));
  }
}
