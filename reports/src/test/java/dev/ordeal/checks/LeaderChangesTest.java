package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Sensor;
import org.junit.jupiter.api.Test;

class LeaderChangesTest {
  private static final Check NONE = new LeaderChanges(0, 0);

  private static EvidenceBuilder started() {
    return new EvidenceBuilder().sensor(0, Sensor.LEADER_KEY, "store", 0).leader(1, "node1");
  }

  private static EvidenceBuilder changing() {
    return started().leader(12_000, "").leader(12_500, "node2").ended(20_000);
  }

  @Test
  void a_leader_that_stays_passes() {
    Runs.passes(NONE, started().ended(20_000));
  }

  @Test
  void a_key_that_returns_to_its_holder_is_no_change() {
    Runs.passes(NONE, started().leader(12_000, "").leader(12_500, "node1").ended(20_000));
  }

  @Test
  void a_change_fails_even_if_a_fault_caused_it() {
    Runs.fails(NONE, Runs.failover(), "The leader key passed from");
    Runs.fails(NONE, changing(), "from node1 to node2");
    assertThat(Runs.witnessNodes(NONE, changing())).containsExactly("node1", "node2");
    Runs.passes(new LeaderChanges(0, 1), changing());
  }

  @Test
  void too_few_changes_fail() {
    Check once = new LeaderChanges(1, 1);
    Runs.passes(once, changing());
    Runs.fails(once, started().ended(20_000), "0 times; the promise requires at least 1");
    Runs.cannotSay(once, Runs.withoutWatch(), "not watched");
  }

  @Test
  void without_a_watch_the_check_is_inconclusive() {
    Runs.cannotSay(new LeaderChanges(0, 1), Runs.withoutWatch(), "not watched");
  }
}
