package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Sensor;
import org.junit.jupiter.api.Test;

class ReadsMisroutedTest {
  private static final Check NONE = new ReadsMisrouted(0, false);

  private static EvidenceBuilder run() {
    return new EvidenceBuilder()
        .sensor(0, Sensor.LEADER_KEY, "store", 0)
        .leader(0, "node1")
        .reads("node2", 1_000, 3_000, 10)
        .replicaStatus("node1", 0, 4_000, 503)
        .ended(4_000);
  }

  @Test
  void reads_from_a_healthy_replica_pass() {
    Runs.passes(NONE, run().replicaStatus("node2", 0, 4_000, 200));
  }

  @Test
  void reads_from_an_unhealthy_replica_fail() {
    var run = run().replicaStatus("node2", 0, 2_000, 200).replicaStatus("node2", 2_000, 4_000, 503);
    Runs.fails(NONE, run, "node2 served", "not a healthy replica");
    assertThat(Runs.witnessNodes(NONE, run)).containsExactly("node2");
  }

  @Test
  void a_read_from_the_leader_fails() {
    Runs.fails(
        NONE,
        run().replicaStatus("node2", 0, 4_000, 200).reads("node1", 2_000, 2_010, 10),
        "node1 served 1 reads");
  }

  @Test
  void where_the_leader_may_take_reads_only_the_replicas_are_judged() {
    Check check = new ReadsMisrouted(0, true);
    Runs.passes(
        check, run().replicaStatus("node2", 0, 4_000, 200).reads("node1", 2_000, 2_500, 10));
    Runs.fails(check, run().replicaStatus("node2", 0, 4_000, 503), "node2 served");
    Runs.cannotSay(
        check,
        new EvidenceBuilder()
            .reads("node1", 1_000, 3_000, 10)
            .replicaStatus("node1", 0, 4_000, 503)
            .ended(4_000),
        "not watched");
  }

  @Test
  void without_samples_of_the_agent_the_check_is_inconclusive() {
    Runs.cannotSay(NONE, run(), "No answer from the agent of node2 was recorded");
  }

  @Test
  void without_a_watch_the_check_is_inconclusive() {
    var run =
        new EvidenceBuilder()
            .leader(0, "node1")
            .reads("node2", 1_000, 3_000, 10)
            .replicaStatus("node2", 0, 4_000, 200)
            .ended(4_000);
    Runs.cannotSay(NONE, run, "not watched");
  }

  @Test
  void a_read_from_an_unknown_node_is_inconclusive() {
    Runs.cannotSay(
        NONE,
        run().replicaStatus("node2", 0, 4_000, 200).reads("", 2_000, 2_010, 10),
        "unknown which node served 1 of the reads");
  }

  @Test
  void too_few_reads_are_inconclusive() {
    var run =
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(0, "node1")
            .reads("node2", 1_000, 1_990, 10)
            .replicaStatus("node2", 0, 4_000, 200)
            .ended(4_000);
    Runs.cannotSay(NONE, run, "Only 99 reads");
    Runs.passes(NONE, run.reads("node2", 1_990, 2_000, 10));
  }
}
