package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.Plans;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import dev.ordeal.simulation.Rotation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Permanent slots of a cluster under both agents: each node leads in turn, has the slots that the
 * agent before it has kept, and the reader of the logical one misses nothing.
 */
@Tag("container")
@Tag("full")
class MixedSlotsIT {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  /** The agent of node2 is the one that the cluster has twice. */
  private static final String ENVIRONMENT =
      """
      nodes: 3
      store: { kind: %s, members: 1 }
      agent: { kind: %s, except: { node1: reference, node3: patroni } }
      postgresql: { parameters: { wal_level: logical } }
      """;

  private static final String CONFIGURE =
      "patronictl edit-config --force --set slots.backup.type=physical"
          + " --set slots.feed.type=logical --set slots.feed.database=ordeal"
          + " --set slots.feed.plugin=test_decoding";
  private static final String KEPT =
      "SELECT count(*) FROM pg_replication_slots WHERE slot_name IN ('backup', 'feed')"
          + " AND restart_lsn IS NOT NULL";
  private static final String POSITION =
      "SELECT confirmed_flush_lsn FROM pg_replication_slots WHERE slot_name = 'feed'";
  private static final String CHANGES =
      "SELECT string_agg(substring(data FROM '\\[integer\\]:(\\d+)'), ' ')"
          + " FROM pg_logical_slot_get_changes('feed', NULL, NULL) WHERE data LIKE 'table%'";

  static Stream<Arguments> clusters() {
    return Rotation.of(List.of("etcd", "zookeeper", "consul"), 1).stream()
        .flatMap(
            store -> Stream.of(Arguments.of(store, "reference"), Arguments.of(store, "patroni")));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void slots_are_kept_by_both_agents_and_a_reader_misses_nothing(String store, String twice) {
    try (var started =
        new Started(Plans.read("mixed-slots", ENVIRONMENT.formatted(store, twice)))) {
      List<NodeName> nodes = started.environment.plan().nodes();
      NodeName leader = started.leader();
      assertThat(run(started, leader, CONFIGURE).ok()).isTrue();
      awaitSlots(started, leader);
      sql(started, leader, "CREATE TABLE story (step int)");

      for (int step = 1; step <= nodes.size(); step++) {
        sql(started, leader, "INSERT INTO story VALUES (%d)".formatted(10 * step));
        assertThat(sql(started, leader, CHANGES)).endsWith(String.valueOf(10 * step));
        awaitSlots(started, leader);
        sql(started, leader, "INSERT INTO story VALUES (%d)".formatted(10 * step + 1));

        NodeName next = nodes.get((nodes.indexOf(leader) + 1) % nodes.size());
        handOver(started, leader, next);
        assertThat(sql(started, next, CHANGES))
            .as("after " + leader + ", at " + next)
            .isEqualTo(String.valueOf(10 * step + 1));
        leader = next;
      }
      awaitSlots(started, leader);
    }
  }

  private static void handOver(Started started, NodeName from, NodeName to) {
    var answer =
        started
            .environment
            .operations()
            .perform(new Operation.Switchover(from, Optional.of(to)), LIMIT);
    assertThat(answer.accepted()).as(answer.text()).isTrue();
    started.awaitSteady();
    assertThat(started.leader()).isEqualTo(to);
  }

  /** Until each node has both slots, the logical one as far as the reader has come. */
  private static void awaitSlots(Started started, NodeName leader) {
    Started.eventually(() -> {
      String position = query(started, leader, POSITION).output();
      return started.environment.plan().nodes().stream()
          .allMatch(node ->
              query(started, node, KEPT).output().strip().equals("2")
                  && query(started, node, POSITION).output().equals(position));
    });
  }

  private static String sql(Started started, NodeName node, String statement) {
    ExecAnswer answer = query(started, node, statement);
    assertThat(answer.ok()).as(statement + ": " + answer.describe()).isTrue();
    return answer.output().strip();
  }

  private static ExecAnswer query(Started started, NodeName node, String statement) {
    return run(
        started,
        node,
        "source /etc/ordeal/passwords; PGPASSWORD=$POSTGRES psql -h 127.0.0.1 -U postgres"
            + " -XAtqc \"$1\" ordeal",
        statement);
  }

  private static ExecAnswer run(
      Started started, NodeName node, String script, String... arguments) {
    var command = new ArrayList<>(List.of("bash", "-c", "COLUMNS=300; " + script, "script"));
    command.addAll(List.of(arguments));
    return started.member(node).exec("postgres", LIMIT, command.toArray(String[]::new));
  }
}
