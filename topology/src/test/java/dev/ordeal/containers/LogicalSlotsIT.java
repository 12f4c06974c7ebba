package dev.ordeal.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.fault.PowerOff;
import dev.ordeal.environment.plan.Plans;
import dev.ordeal.live.machine.ExecAnswer;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A permanent logical slot under the reference agent: a client that reads changes from it continues
 * at the next leader and misses none.
 */
@Tag("container")
@Tag("full")
class LogicalSlotsIT {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private static final String ENVIRONMENT =
      """
      nodes: 2
      store: { members: 1 }
      agent: { kind: reference, ttl: 10s, retry-timeout: 4s }
      """;
  private static final String CONFIGURE =
      "patronictl edit-config --force --set postgresql.parameters.wal_level=logical"
          + " --set slots.feed.type=logical --set slots.feed.database=ordeal"
          + " --set slots.feed.plugin=test_decoding";
  private static final String IS_THERE =
      "SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'feed' AND plugin ="
          + " 'test_decoding' AND database = 'ordeal'";
  private static final String CHANGES =
      "SELECT string_agg(substring(data FROM '\\[integer\\]:(\\d+)'), ' ')"
          + " FROM pg_logical_slot_get_changes('feed', NULL, NULL) WHERE data LIKE 'table%'";

  @Test
  void a_client_continues_at_the_next_leader_and_misses_nothing() throws Exception {
    try (var started = new Started(Plans.read("logical-slots", ENVIRONMENT))) {
      NodeName first = started.leader();
      NodeName second = started.replica();
      bash(started, first, CONFIGURE);
      restartAll(started, first);
      awaitSlot(started, first);
      sql(started, first, "CREATE TABLE story (step int)");
      awaitSlot(started, second);

      sql(started, first, "INSERT INTO story VALUES (1)");
      assertThat(sql(started, first, CHANGES)).isEqualTo("1");
      awaitSamePosition(started, first, second);
      sql(started, first, "INSERT INTO story VALUES (2)");
      Started.eventually(() -> sql(started, second, "SELECT max(step) FROM story").equals("2"));

      var powerLoss = started.applyAndCheck(new PowerOff(first));
      Started.eventually(() ->
          started
              .environment
              .probes()
              .cluster(Started.LIMIT)
              .leader()
              .filter(second::equals)
              .isPresent());
      Started.eventually(() -> sql(started, second, "SELECT pg_is_in_recovery()").equals("f"));
      sql(started, second, "INSERT INTO story VALUES (3)");
      assertThat(sql(started, second, CHANGES)).isEqualTo("2 3");

      powerLoss.heal();
      awaitSlot(started, first);
      awaitSamePosition(started, second, first);
    }
  }

  private static void restartAll(Started started, NodeName leader) {
    Started.eventually(
        () -> bash(started, leader, "patronictl list").contains("wal_level: replica->logical"));
    bash(
        started,
        leader,
        "patronictl restart --force $(patronictl list -f tsv | cut -f1 | tail -1)");
    started.awaitSteady();
  }

  private static void awaitSlot(Started started, NodeName node) {
    Started.eventually(() -> query(started, node, IS_THERE).output().strip().equals("1"));
  }

  /** The replica's slot advances after the client has read from the leader's. */
  private static void awaitSamePosition(Started started, NodeName leader, NodeName replica) {
    String position =
        "SELECT confirmed_flush_lsn FROM pg_replication_slots WHERE slot_name = 'feed'";
    Started.eventually(() ->
        query(started, replica, position)
            .output()
            .equals(query(started, leader, position).output()));
  }

  private static String sql(Started started, NodeName node, String statement) {
    ExecAnswer answer = query(started, node, statement);
    assertThat(answer.ok()).as(statement + ": " + answer.describe()).isTrue();
    return answer.output().strip();
  }

  private static ExecAnswer query(Started started, NodeName node, String statement) {
    return started
        .member(node)
        .exec(
            "postgres",
            LIMIT,
            "bash",
            "-c",
            "source /etc/ordeal/passwords; PGPASSWORD=$POSTGRES psql -h 127.0.0.1 -U postgres"
                + " -XAtqc \"$1\" ordeal",
            "query",
            statement);
  }

  private static String bash(Started started, NodeName node, String script) {
    ExecAnswer answer =
        started.member(node).exec("postgres", LIMIT, "bash", "-c", "COLUMNS=300 " + script);
    assertThat(answer.ok()).as(script + ": " + answer.describe()).isTrue();
    return answer.output();
  }
}
