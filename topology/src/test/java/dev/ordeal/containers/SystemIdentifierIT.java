package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.Plans;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A drill recognizes its cluster by the system identifier, although all come from one template. */
@Tag("container")
@Tag("full")
class SystemIdentifierIT {
  private static final String QUERY =
      "source /etc/ordeal/passwords; PGPASSWORD=$POSTGRES psql -h 127.0.0.1 -U postgres -XAtc"
          + " 'select system_identifier from pg_control_system()'";

  @Test
  void each_environment_has_its_own() {
    List<String> first = identifiers();
    assertThat(first).hasSize(1);
    assertThat(identifiers()).hasSize(1).isNotEqualTo(first);
  }

  private static List<String> identifiers() {
    String environment = "{ nodes: 2, store: { members: 1 }, agent: { kind: patroni } }";
    try (var started = new Started(Plans.read("twin", environment))) {
      return Stream.of("node1", "node2").map(node -> identifier(started, node)).distinct().toList();
    }
  }

  private static String identifier(Started started, String node) {
    ExecAnswer answer =
        started.member(new NodeName(node)).exec("postgres", Started.LIMIT, "bash", "-c", QUERY);
    assertThat(answer.ok()).as(answer.describe()).isTrue();
    return answer.output().strip();
  }
}
