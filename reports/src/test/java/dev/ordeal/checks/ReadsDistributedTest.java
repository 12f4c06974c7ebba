package dev.ordeal.checks;

import dev.ordeal.checks.ReadsDistributed.Algorithm;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.OperationKind;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadsDistributedTest {
  private static final long MS = 1_000_000;
  private static final Check ROUND_ROBIN = new ReadsDistributed(Algorithm.ROUND_ROBIN);
  private static final Check LEAST = new ReadsDistributed(Algorithm.LEAST_CONNECTIONS);
  private static final Check SOURCE = new ReadsDistributed(Algorithm.SOURCE);

  private static final IntFunction<String> IN_TURN = i -> i % 2 == 0 ? "node2" : "node3";

  /**
   * Connection i is made at i * 100 ms + 20 ms, between two samples with these numbers of sessions.
   */
  private static EvidenceBuilder connections(
      int count, IntFunction<String> node, int onNode2, int onNode3) {
    var run = new EvidenceBuilder().ended(count * 100L);
    for (int i = 0; i <= count; i++) {
      run.add(
          new Event.ProxySample(i * 100 * MS, "proxy1", Event.REPLICAS, "node2", true, onNode2, 0));
      run.add(
          new Event.ProxySample(i * 100 * MS, "proxy1", Event.REPLICAS, "node3", true, onNode3, 0));
    }
    for (int i = 0; i < count; i++) {
      run.operation(
          i * 100L + 20,
          5,
          Event.REPLICAS,
          OperationKind.READ_LATEST,
          ClientOutcome.OK,
          "w1",
          1,
          node.apply(i),
          1,
          "s" + i);
    }
    return run;
  }

  private static EvidenceBuilder fromAddresses(int addresses, IntFunction<String> node) {
    EvidenceBuilder run = connections(60, node, 5, 5);
    IntStream.range(0, 60)
        .forEach(i -> run.add(new Event.ClientAddress(1, "s" + i, "198.19.0." + i % addresses)));
    return run;
  }

  @Test
  void round_robin_needs_equal_shares() {
    Runs.passes(ROUND_ROBIN, connections(60, IN_TURN, 20, 0));
    Runs.fails(
        ROUND_ROBIN,
        connections(60, i -> i < 12 ? "node3" : IN_TURN.apply(i), 5, 5),
        "node3 got 36 of the 60");
  }

  @Test
  void connections_are_not_judged_while_a_fault_affects_a_replica_that_is_up() {
    IntFunction<String> avoidsNode2 = i -> i < 20 ? "node3" : IN_TURN.apply(i);
    Runs.passes(
        ROUND_ROBIN, connections(80, avoidsNode2, 5, 5).fault(0, 1_990, 1, "pause", "node2"));
    Runs.fails(
        ROUND_ROBIN,
        connections(80, avoidsNode2, 5, 5).fault(0, 1_990, 1, "pause", "node1"),
        "node2 got 30");
  }

  @Test
  void least_connections_avoids_the_fuller_replica() {
    Runs.passes(LEAST, connections(60, _ -> "node3", 20, 0));
    Runs.fails(
        LEAST, connections(60, IN_TURN, 20, 0), "node2, which had 20 sessions, while node3 had 0");
    Runs.cannotSay(LEAST, connections(60, IN_TURN, 6, 5), "about equal numbers of sessions");
  }

  @Test
  void source_keeps_an_address_with_one_replica() {
    Runs.passes(SOURCE, fromAddresses(20, IN_TURN));
    Runs.fails(SOURCE, fromAddresses(3, IN_TURN), "198.19.0.0 went to node2 and node3");
    Runs.fails(SOURCE, fromAddresses(20, _ -> "node2"), "All 20 addresses went to node2");
    Runs.cannotSay(SOURCE, connections(60, _ -> "node2", 5, 5), "No client address");
  }

  @Test
  void connections_before_a_fault_are_not_enough() {
    Runs.cannotSay(
        ROUND_ROBIN,
        connections(70, IN_TURN, 5, 5).fault(6_010, 7_000, 1, "kill", "proxy1"),
        "after the last fault");
  }

  @Test
  void too_few_connections_are_inconclusive() {
    Runs.cannotSay(ROUND_ROBIN, connections(49, IN_TURN, 5, 5), "Only 49");
  }
}
