package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.Component;
import dev.ordeal.environment.fault.Kill;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.names.NodeName;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PostgreSQL refuses crash recovery while a thread has the ID in a stale postmaster.pid. */
@Tag("container")
@Tag("full")
class ProcessIdsIT {
  private static final String ENVIRONMENT =
      """
      nodes: 2
      store: { kind: %s, members: 1 }
      agent: { kind: patroni }
      """;

  /** All processes except tini and the entry point. A thread's ID follows that of its process. */
  private static final String PROCESSES =
      "grep -svxE 'tini|node' /proc/[0-9]*/comm | cut -d / -f 3";

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "consul"})
  void a_killed_node_starts_its_processes_above_the_id_of_its_former_postmaster(String store)
      throws Exception {
    try (var started = new Started(Plans.read("ids", ENVIRONMENT.formatted(store)))) {
      NodeName node = started.replica();
      int former = ids(started, node, "server-pid").getFirst();

      started.applyAndCheck(new Kill(new Component.Node(node))).heal();
      started.awaitSteady();

      assertThat(ids(started, node, PROCESSES))
          .containsAll(ids(started, node, "agent-pid"))
          .allSatisfy(id -> assertThat(id).isGreaterThan(former));
    }
  }

  private static List<Integer> ids(Started started, NodeName node, String script)
      throws IOException {
    return started
        .member(node)
        .exec("postgres", Started.LIMIT, "sh", "-c", script)
        .checkedOutput()
        .lines()
        .map(Integer::valueOf)
        .toList();
  }
}
