package dev.ordeal.containers.probes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Probes.ProxyLine;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Backends may have any name; what they route to tells them apart. */
class StatisticsPageTest {
  private static final NodeName LEADER = new NodeName("db1");
  private static final NodeName REPLICA = new NodeName("db2");

  @Test
  void the_backend_with_the_leader_alone_routes_writes() {
    assertThat(purposes(line("pg_rw", LEADER, true), line("pg_ro", REPLICA, true)))
        .isEqualTo(Map.of("pg_rw", "primary", "pg_ro", "replicas"));
  }

  @Test
  void nothing_is_learned_while_a_server_is_down_or_every_one_is_up() {
    assertThat(purposes(line("pg_rw", LEADER, true), line("pg_ro", REPLICA, false))).isEmpty();
    assertThat(
            purposes(
                line("pg_rw", LEADER, true),
                line("pg_rw", REPLICA, true),
                line("pg_ro", REPLICA, true)))
        .isEmpty();
  }

  private static Map<String, String> purposes(ProxyLine... lines) {
    return StatisticsPage.purposes(
        List.of(lines),
        LEADER,
        new TreeSet<>(List.of(LEADER, REPLICA)),
        Set.of("primary", "replicas"));
  }

  private static ProxyLine line(String backend, NodeName node, boolean up) {
    return new ProxyLine(backend, node, up, 0, 0);
  }
}
