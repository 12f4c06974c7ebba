package dev.ordeal.checks;

import static dev.ordeal.evidence.ElectionFacts.State.ABSENT;
import static dev.ordeal.evidence.ElectionFacts.State.HINDERED;
import static dev.ordeal.evidence.ElectionFacts.State.READY;

import dev.ordeal.evidence.ElectionFacts;
import dev.ordeal.evidence.ElectionFacts.Keys;
import dev.ordeal.evidence.ElectionFacts.Node;
import dev.ordeal.evidence.ElectionFacts.Settings;
import dev.ordeal.evidence.ElectionFacts.State;
import dev.ordeal.evidence.ElectionFacts.Wal;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** node1 acknowledges the writes up to 9,990, and from 10 s to 40 s no primary runs. */
class LeaderWhenPossibleTest {
  private static final Check CHECK = new LeaderWhenPossible(Duration.ofSeconds(20));
  private static final List<String> NAMES = List.of("node1", "node2", "node3");
  private static final long ALL = 9_990;
  private static final long FEW = 5_000;

  private static final Settings ASYNCHRONOUS = new Settings(false, false, false, false, false, 100);
  private static final Settings SYNCHRONOUS = new Settings(false, false, true, false, false, 100);
  private static final Settings STRICT = new Settings(false, false, true, true, false, 100);

  private static final Node DOWN = node(1, ABSENT, ALL);

  private static Node node(int number, State state, long end) {
    return new Node("node" + number, state, NAMES, NAMES, true, wal(1, end, false));
  }

  private static Wal wal(int timeline, long end, boolean diverged) {
    return new Wal(timeline, end, diverged, new TreeMap<>(Map.of("w1", end)));
  }

  private static Keys sync(int quorum, String... standbys) {
    return new Keys(Optional.of("node1"), List.of(standbys), quorum, Optional.of(ALL), List.of());
  }

  private static EvidenceBuilder run(Settings settings, Keys keys, Node... nodes) {
    var run = new EvidenceBuilder().phase(0, Phase.FAULTS).appends("node1", 10, 10_000, 10, 1);
    List<Node> before = List.of(node(1, READY, 0), node(2, READY, 0), node(3, READY, 0));
    for (long second = 0; second <= 40; second++) {
      var facts =
          second < 10
              ? new ElectionFacts(List.of("node1"), settings, Optional.of(keys), before)
              : new ElectionFacts(List.of(), settings, Optional.of(keys), List.of(nodes));
      run.add(new Event.ElectionSample(second * 1_000_000_000, facts));
    }
    return run.ended(40_000);
  }

  private static EvidenceBuilder asynchronous(Node second) {
    return run(ASYNCHRONOUS, sync(0), DOWN, second, node(3, READY, FEW));
  }

  private static EvidenceBuilder withCandidate() {
    return asynchronous(node(2, READY, ALL - 100));
  }

  @Test
  void a_replica_within_the_lag_limit_must_be_elected_in_time() {
    Runs.fails(CHECK, withCandidate(), "from 10.000 s to 40.000 s", "node2", "lag limit");
    Runs.passes(new LeaderWhenPossible(Duration.ofSeconds(30)), withCandidate());
    Runs.passes(CHECK, asynchronous(node(2, READY, ALL - 101)));
  }

  @Test
  void the_time_starts_anew_with_each_fault() {
    Runs.passes(CHECK, withCandidate().fault(25_000, 25_000, 1, "kill", "node2/server"));
  }

  @Test
  void a_node_that_cannot_or_may_not_lead_is_no_candidate() {
    Wal all = wal(1, ALL, false);
    Runs.passes(CHECK, asynchronous(node(2, ABSENT, ALL)));
    Runs.passes(CHECK, asynchronous(new Node("node2", READY, NAMES, NAMES, false, all)));
    Runs.passes(CHECK, asynchronous(new Node("node2", READY, List.of("node2"), NAMES, true, all)));
    Runs.passes(
        CHECK, asynchronous(new Node("node2", READY, NAMES, NAMES, true, wal(1, ALL, true))));
    var failsafe = new Keys(Optional.empty(), List.of(), 0, Optional.of(ALL), List.of("node1"));
    Runs.passes(CHECK, run(ASYNCHRONOUS, failsafe, DOWN, node(2, READY, ALL), node(3, READY, ALL)));
  }

  @Test
  void an_older_timeline_is_an_obstacle_only_with_check_timeline() {
    Node[] nodes = {
      new Node("node1", ABSENT, NAMES, NAMES, true, wal(2, ALL, false)),
      node(2, READY, ALL),
      node(3, READY, ALL)
    };
    Runs.fails(CHECK, run(ASYNCHRONOUS, sync(0), nodes), "node2");
    Runs.passes(CHECK, run(new Settings(false, false, false, false, true, 100), sync(0), nodes));
  }

  @Test
  void the_others_may_wait_for_a_node_that_competes_under_a_fault() {
    Runs.passes(
        CHECK, run(ASYNCHRONOUS, sync(0), DOWN, node(2, READY, ALL), node(3, HINDERED, ALL)));
  }

  @Test
  void nobody_is_elected_in_maintenance_mode_or_before_its_primary_has_seen_the_end() {
    var paused = new Settings(true, false, false, false, false, 100);
    Runs.passes(CHECK, run(paused, sync(0), DOWN, node(2, READY, ALL), node(3, READY, ALL)));
    Runs.passes(CHECK, withCandidate().fault(5_000, 12_000, 1, "maintenance"));
    Runs.fails(CHECK, withCandidate().fault(2_000, 5_000, 1, "maintenance"), "node2");
  }

  @Test
  void a_leader_of_maintenance_mode_is_awaited_even_if_it_was_never_promoted() {
    var run =
        run(ASYNCHRONOUS, sync(0), node(1, READY, ALL), node(2, READY, ALL), node(3, ABSENT, ALL))
            .fault(10_500, 12_500, 1, "maintenance");
    Runs.fails(CHECK, run, "lag limit");
    Runs.passes(CHECK, run.leader(10_200, "node3"));
  }

  @Test
  void enough_listed_standbys_are_a_proof() {
    Keys both = sync(1, "node2", "node3");
    Runs.fails(
        CHECK,
        run(SYNCHRONOUS, both, DOWN, node(2, READY, ALL), node(3, READY, FEW)),
        "sync lists");
    Runs.passes(CHECK, run(SYNCHRONOUS, both, DOWN, node(2, READY, ALL), node(3, ABSENT, FEW)));
    Runs.passes(CHECK, run(SYNCHRONOUS, both, DOWN, node(2, READY, FEW), node(3, READY, FEW)));
  }

  @Test
  void a_voter_that_may_not_lead_must_not_keep_the_others_from_it() {
    var ahead = new Node("node3", READY, NAMES, NAMES, false, wal(1, ALL, false));
    Runs.fails(
        CHECK,
        run(SYNCHRONOUS, sync(1, "node2", "node3"), DOWN, node(2, READY, FEW), ahead),
        "node2");
    var cutOff = new Node("node2", READY, NAMES, List.of(), true, wal(1, FEW, false));
    Runs.passes(CHECK, run(SYNCHRONOUS, sync(1, "node2", "node3"), DOWN, cutOff, ahead));
    Runs.passes(CHECK, run(SYNCHRONOUS, sync(0, "node3"), DOWN, node(2, READY, FEW), ahead));
  }

  @Test
  void the_leader_in_sync_needs_no_other_node() {
    Runs.fails(
        CHECK,
        run(SYNCHRONOUS, sync(0), node(1, READY, ALL), node(2, ABSENT, ALL), node(3, ABSENT, ALL)),
        "sync names it");
  }

  @Test
  void without_listed_standbys_only_all_standbys_in_strict_mode_are_a_proof() {
    Runs.fails(
        CHECK,
        run(STRICT, sync(0), DOWN, node(2, READY, FEW), node(3, READY, ALL)),
        "node3",
        "most WAL");
    Runs.passes(CHECK, run(STRICT, sync(0), DOWN, node(2, ABSENT, FEW), node(3, READY, ALL)));
    Runs.passes(CHECK, run(SYNCHRONOUS, sync(0), DOWN, node(2, READY, FEW), node(3, READY, ALL)));
  }

  @Test
  void after_keys_were_changed_only_all_nodes_are_a_proof() {
    Keys keys = sync(0, "node2");
    Node second = node(2, READY, ALL);
    Node third = node(3, READY, FEW);

    Runs.passes(
        CHECK, run(SYNCHRONOUS, keys, DOWN, second, third).fault(11_000, 11_000, 1, "write-key"));
    Runs.fails(
        CHECK,
        run(SYNCHRONOUS, keys, node(1, READY, ALL), second, third)
            .fault(11_000, 11_000, 1, "write-key"),
        "most WAL");
    Runs.fails(
        CHECK,
        run(SYNCHRONOUS, keys, DOWN, second, third).fault(1_000, 1_000, 1, "write-key"),
        "sync lists");
  }

  @Test
  void a_run_without_samples_is_inconclusive() {
    Runs.cannotSay(CHECK, Runs.failover(), "Whether an election was possible is unknown");
  }
}
