package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.evidence.StoredJson;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** When the silence of a node makes {@code leaders-at-once} inconclusive. */
class SilentNodeTest {
  private static final Check ONE = new LeadersAtOnce(1);

  @Test
  void silence_at_the_end_of_a_shutdown_hides_no_commit() {
    Runs.passes(ONE, silentBetween(CommitResult.FAILED, CommitResult.REFUSED, 1, 3, 5));
    for (var run :
        List.of(
            silentBetween(CommitResult.FAILED, CommitResult.REFUSED, 3, 5),
            silentBetween(CommitResult.FAILED, CommitResult.REFUSED, 1, 5),
            silentBetween(CommitResult.READ_ONLY, CommitResult.REFUSED, 1, 3, 5),
            silentBetween(CommitResult.FAILED, CommitResult.FAILED, 1, 3, 5))) {
      Runs.cannotSay(ONE, run, "did not answer");
    }
    Runs.fails(
        ONE,
        silentBetween(CommitResult.COMMITTED, CommitResult.REFUSED, 1, 3, 5),
        "at the same time");
  }

  @Test
  void a_deleted_pod_whose_server_has_exited_may_lose_its_address_before_its_end_is_reported() {
    Runs.passes(
        ONE, silentBetween(CommitResult.REFUSED, CommitResult.REFUSED).add(deletion(500, "node1")));
    for (var run :
        List.of(
            silentBetween(CommitResult.REFUSED, CommitResult.REFUSED),
            silentBetween(CommitResult.REFUSED, CommitResult.REFUSED).add(deletion(3_000, "node1")),
            silentBetween(CommitResult.REFUSED, CommitResult.REFUSED)
                .add(deletion(200, "node1"))
                .add(deletion(500)),
            silentBetween(CommitResult.READ_ONLY, CommitResult.REFUSED).add(deletion(500, "node1")),
            silentBetween(CommitResult.REFUSED, CommitResult.FAILED).add(deletion(500, "node1")))) {
      Runs.cannotSay(ONE, run, "did not answer");
    }
  }

  @Test
  void a_deletion_excuses_no_long_silence_and_none_behind_a_cut() {
    Runs.cannotSay(
        ONE,
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(1, "node2")
            .commits("node1", 0, 2_000, CommitResult.REFUSED, 1)
            .commits("node1", 2_000, 18_000, CommitResult.SILENT, 1)
            .commits("node1", 18_000, 20_000, CommitResult.REFUSED, 1)
            .commits("node2", 0, 20_000, CommitResult.COMMITTED, 2)
            .commits("node3", 0, 20_000, CommitResult.READ_ONLY, 2)
            .add(deletion(500, "node1"))
            .ended(20_000),
        "did not answer");
    var cut =
        silentBetween(CommitResult.REFUSED, CommitResult.REFUSED)
            .add(deletion(500, "node1"))
            .fault(1_900, 6_000, 1, "cut", "node1");
    cut.run(SilentNodeTest::asDrill);
    assertThat(Judge.judge(ONE, cut.build()).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
  }

  @Test
  void a_server_that_was_down_and_is_a_standby_a_moment_later_was_starting() {
    Runs.passes(ONE, starting(CommitResult.REFUSED, 4_000));
    Runs.cannotSay(ONE, starting(CommitResult.REFUSED, 6_700), "did not answer");
    Runs.cannotSay(
        ONE,
        starting(CommitResult.REFUSED, 4_000)
            .fault(10, 20, 1, "cut", "node1")
            .run(SilentNodeTest::asDrill),
        "did not answer");
    Runs.cannotSay(ONE, starting(CommitResult.FAILED, 4_000), "did not answer");
  }

  private static EvidenceBuilder starting(CommitResult first, long readOnlyFromMs) {
    return new EvidenceBuilder()
        .sensor(0, Sensor.LEADER_KEY, "store", 0)
        .leader(1, "node2")
        .commits("node1", 0, 1_500, first, 1)
        .commits("node1", 1_500, 2_000, CommitResult.FAILED, 1)
        .commits("node1", 2_000, readOnlyFromMs, CommitResult.SILENT, 1)
        .commits("node1", readOnlyFromMs, 8_000, CommitResult.READ_ONLY, 2)
        .commits("node2", 0, 8_000, CommitResult.COMMITTED, 2)
        .commits("node3", 0, 8_000, CommitResult.READ_ONLY, 2)
        .ended(8_000);
  }

  private static RunDescription asDrill(RunDescription run) {
    return StoredJson.LINES.treeToValue(
        StoredJson.LINES.<ObjectNode>valueToTree(run).put("world", "existing"),
        RunDescription.class);
  }

  private static Event deletion(long atMs, String... pods) {
    return new Event.KubernetesChange(
        atMs * 1_000_000, Event.KubernetesChange.Aspect.DELETION, "node1", List.of(pods), "");
  }

  @Test
  void a_cut_in_a_drill_does_not_excuse_a_silent_node() {
    for (String fault : List.of("cut", "power-off")) {
      var run =
          silentBetween(CommitResult.REFUSED, CommitResult.REFUSED)
              .fault(1_900, 6_000, 1, fault, "node1");
      Runs.passes(ONE, run);
      run.run(SilentNodeTest::asDrill);
      assertThat(Judge.judge(ONE, run.build()).outcome())
          .isEqualTo(fault.equals("cut") ? Outcome.INCONCLUSIVE : Outcome.PASS);
    }
  }

  @Test
  void only_a_replica_may_report_its_stop_just_after_it_fell_silent() {
    Runs.passes(ONE, firstReportedAt(2_500, "replica"));
    Runs.cannotSay(ONE, firstReportedAt(2_500, "primary"), "did not answer");
    Runs.cannotSay(ONE, firstReportedAt(3_100, "replica"), "did not answer");
  }

  private static EvidenceBuilder firstReportedAt(long atMs, String role) {
    return silentBetween(CommitResult.FAILED, CommitResult.REFUSED, 4, 5)
        .add(stopping(atMs, Optional.of(role)));
  }

  /** node1 is silent from 2 to 6 s. */
  private static EvidenceBuilder silentBetween(
      CommitResult before, CommitResult after, long... stoppingAtSeconds) {
    var run =
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(1, "node2")
            .commits("node1", 0, 2_000, before, 1)
            .commits("node1", 2_000, 6_000, CommitResult.SILENT, 1)
            .commits("node1", 6_000, 8_000, after, 1)
            .commits("node2", 0, 8_000, CommitResult.COMMITTED, 2)
            .commits("node3", 0, 8_000, CommitResult.READ_ONLY, 2);
    for (long second : stoppingAtSeconds) {
      run.add(stopping(second * 1_000, Optional.empty()));
    }
    return run.ended(8_000);
  }

  private static Event stopping(long atMs, Optional<String> role) {
    long atNs = atMs * 1_000_000;
    return new Event.AgentSample(
        atNs,
        atNs,
        "node1",
        Reach.ANSWERED,
        Optional.of(503),
        Optional.of(503),
        Optional.of("stopping"),
        role,
        Optional.empty());
  }
}
