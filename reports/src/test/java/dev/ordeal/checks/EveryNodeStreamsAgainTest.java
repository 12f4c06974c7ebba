package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.NotedFact;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Sensor;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class EveryNodeStreamsAgainTest {
  private static Check within(long millis) {
    return new EveryNodeStreamsAgain(Duration.ofMillis(millis));
  }

  @Test
  void nodes_that_stream_again_in_time_pass() {
    Runs.passes(within(2_000), Runs.failover());
    assertThat(Runs.figure(within(2_000), Runs.failover(), "recovery from heal")).isEqualTo(1.002);
    assertThat(Runs.figure(within(2_000), Runs.failover(), "recovery from fault")).isEqualTo(6.002);
  }

  @Test
  void a_node_that_streams_late_fails() {
    Runs.fails(within(500), Runs.failover(), "node1 resumed streaming on timeline 2 only 1.002 s");
    assertThat(Runs.witnessNodes(within(500), Runs.failover())).containsExactly("node1");
  }

  @Test
  void a_node_on_an_old_timeline_fails() {
    var run = Runs.failover().server("node3", 19_950, 19_951, "REPLICA", 1, true);
    Runs.fails(within(2_000), run, "node3 was still not streaming on timeline 2");
    Runs.cannotSay(within(60_000), run, "was not streaming yet");
  }

  @Test
  void a_node_that_receives_without_replaying_fails() {
    Runs.fails(within(2_000), behind("0/2FFFFFF"), "node2 was still not streaming on timeline 1");
    Runs.passes(within(2_000), behind("0/3000000"));
  }

  @Test
  void a_lag_of_a_moment_passes() {
    Runs.passes(
        within(2_000),
        behind("0/3000000").server("node1", 8_900, 9_000, "PRIMARY", 1, false, "0/4000000"));
  }

  private static EvidenceBuilder behind(String replayed) {
    return new EvidenceBuilder()
        .sensor(0, Sensor.LEADER_KEY, "store", 0)
        .leader(1, "node1")
        .fault(1_000, 2_000, 1, "kill", "node2")
        .server("node1", 0, 9_000, "PRIMARY", 1, false)
        .server("node2", 2_100, 9_000, "REPLICA", 1, true, replayed)
        .server("node3", 2_100, 9_000, "REPLICA", 1, true)
        .ended(9_000);
  }

  @Test
  void a_gap_in_the_samples_is_inconclusive() {
    var run =
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(1, "node1")
            .fault(1_000, 2_000, 1, "kill", "node2")
            .server("node1", 0, 9_000, "PRIMARY", 1, false)
            .server("node2", 2_100, 9_000, "REPLICA", 1, true)
            .server("node3", 2_100, 4_000, "REPLICA", 1, true)
            .ended(9_000);
    Runs.cannotSay(within(5_000), run, "No answer from node3 was recorded");
  }

  @Test
  void a_run_without_a_fault_is_inconclusive() {
    Runs.cannotSay(
        within(5_000),
        new EvidenceBuilder().leader(1, "node1").ended(9_000),
        "No fault was applied");
  }

  @Test
  void a_fault_that_was_never_healed_is_inconclusive() {
    Runs.cannotSay(
        within(5_000),
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(1, "node1")
            .mark(1_000, 1, "kill", FaultMark.APPLIED, "node2")
            .ended(9_000),
        "No fault was healed");
  }

  @Test
  void without_a_leader_at_the_end_the_check_is_inconclusive() {
    Runs.cannotSay(
        within(5_000),
        Runs.failover().leader(19_900, ""),
        "No node held the leader key at the end");
  }

  @Test
  void samples_without_the_streaming_state_are_inconclusive() {
    var run = behind("0/3000000").nodes("node1", "node2", "node3", "node4");
    for (long at = 2_100; at < 9_000; at += 100) {
      run.add(
          new Event.ServerSample(
              at * 1_000_000,
              at * 1_000_000,
              "node4",
              Reach.ANSWERED,
              Optional.of("REPLICA"),
              Optional.of(1),
              Optional.of("0/3000000"),
              Optional.empty()));
    }
    Runs.cannotSay(within(2_000), run, "does not record whether node4 was streaming");
  }

  @Test
  void a_fault_that_could_not_be_healed_is_inconclusive() {
    Runs.cannotSay(
        within(5_000),
        new EvidenceBuilder()
            .sensor(0, Sensor.LEADER_KEY, "store", 0)
            .leader(1, "node1")
            .fault(1_000, 2_000, 1, "kill", "node2")
            .mark(1_000, 2, "kill", FaultMark.ASKED, "node3")
            .mark(1_000, 2, "kill", FaultMark.APPLIED, "node3")
            .mark(2_000, 2, "kill", FaultMark.FAILED, "node3")
            .server("node1", 0, 9_000, "PRIMARY", 1, false)
            .server("node2", 2_100, 9_000, "REPLICA", 1, true)
            .server("node3", 2_100, 9_000, "REPLICA", 1, false)
            .ended(9_000),
        "kill node3 at 1.000 s failed");
  }

  private static EvidenceBuilder withFourthNodeAt(String lsn) {
    return Runs.failover()
        .nodes("node1", "node2", "node3", "node4")
        .server("node4", 0, 16_000, "REPLICA", 1, false, "0/2000000")
        .server("node4", 16_000, 20_000, "REPLICA", 1, false, lsn);
  }

  @Test
  void only_a_standby_that_the_start_found_to_be_fed_from_an_archive_need_not_stream() {
    var fed = new Event.Note(0, new NotedFact.ArchiveFed("node4"));

    Runs.passes(within(2_000), withFourthNodeAt("0/4000000").add(fed));
    Runs.fails(within(2_000), withFourthNodeAt("0/4000000"), "node4 was still not streaming");
  }

  @Test
  void a_standby_fed_from_an_archive_must_pass_the_position_of_the_leader() {
    var fed = new Event.Note(0, new NotedFact.ArchiveFed("node4"));

    Runs.cannotSay(
        within(2_000), withFourthNodeAt("0/2800000").add(fed), "node4 was not seen to replay");
  }

  @Test
  void a_standby_that_hides_its_timeline_is_judged_by_its_position() {
    var check = new EveryNodeStreamsAgain(Duration.ofSeconds(2));
    Function<String, EvidenceBuilder> at =
        lsn -> {
          var run = Runs.failover().nodes("node1", "node2", "node3", "node4");
          for (long ns = 15_000_000_000L; ns < 20_000_000_000L; ns += 100_000_000) {
            run.add(
                new Event.ServerSample(
                    ns,
                    ns,
                    "node4",
                    Reach.ANSWERED,
                    Optional.of("REPLICA"),
                    Optional.empty(),
                    Optional.of(lsn),
                    Optional.of(true)));
          }
          return run;
        };

    Runs.passes(check, at.apply("0/3000000"));
    Runs.fails(check, at.apply("0/2000000"), "node4 was still not streaming");
    Runs.fails(check, at.apply("0/4000000"), "node4 was still not streaming");
    Runs.passes(check, at.apply("0/4000000").server("node4", 15_050, 15_051, "REPLICA", 2, true));
  }
}
