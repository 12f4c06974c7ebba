package dev.ordeal.pages.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Runs;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.pages.PowerLoss;
import dev.ordeal.pages.run.Stretch.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LanesTest {
  private static final Run POWER_LOSS = Run.of(PowerLoss.run().build());

  private static Lane lane(Run run, String name) {
    return Lanes.of(run).stream()
        .filter(lane -> lane.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void a_fault_lasts_until_it_is_healed_and_a_failed_one_has_no_length() {
    assertThat(lane(POWER_LOSS, "faults").rows().stream().flatMap(List::stream))
        .extracting(Stretch::text, Stretch::from, Stretch::to)
        .containsExactly(
            tuple("power-off node1", 10.0, 16.0), tuple("stop node3/agent (failed)", 14.0, 14.0));
  }

  @Test
  void names_of_faults_have_room_where_nobody_can_zoom() {
    Run run =
        Run.of(
            new EvidenceBuilder()
                .fault(1_000, 1_100, 1, "kill", "node1")
                .fault(2_000, 2_100, 2, "kill", "node2")
                .ended(20_000)
                .build());
    assertThat(Lanes.of(run).getFirst().rows()).hasSize(1);
    assertThat(Lanes.of(run, 3).getFirst().rows()).hasSize(2);
  }

  @Test
  void a_node_shows_whether_it_leads_takes_writes_and_what_it_reports() {
    assertThat(lane(POWER_LOSS, "node1").rows())
        .extracting(row -> row.stream().map(Stretch::kind).toList())
        .containsExactly(
            List.of(Kind.LEADER),
            List.of(Kind.COMMITS),
            List.of(Kind.PRIMARY, Kind.SILENT, Kind.REPLICA));
  }

  @Test
  void a_gap_in_the_samples_is_a_gap_in_the_lane() {
    Run run =
        Run.of(
            new EvidenceBuilder()
                .server("node1", 0, 2_000, "REPLICA", 1, true)
                .server("node1", 6_000, 8_000, "REPLICA", 1, true)
                .build());
    assertThat(lane(run, "node1").rows().getLast())
        .extracting(Stretch::from)
        .containsExactly(0.0, 6.0);
  }

  @Test
  void clients_show_writes_failures_and_the_outage_with_its_phases() {
    var outage =
        TimelineData.OutageTimes.of(
            PagesOfRuns.outage(POWER_LOSS), Optional.of(Duration.ofSeconds(5)));
    List<List<Stretch>> rows =
        ClientLanes.of(POWER_LOSS, outage, Optional.of(Duration.ofSeconds(5))).stream()
            .flatMap(lane -> lane.rows().stream())
            .toList();
    assertThat(rows.get(0))
        .extracting(Stretch::kind)
        .containsExactly(Kind.SUCCEEDED, Kind.SUCCEEDED);
    assertThat(rows.get(0).getFirst().to()).isBetween(9.9, 10.1);
    assertThat(rows.get(1)).extracting(Stretch::kind).containsExactly(Kind.FAILED);
    assertThat(rows.get(2))
        .extracting(Stretch::text)
        .containsExactly("at least 3.402 s without writes, at most 5 s promised");
    assertThat(rows.get(3))
        .extracting(Stretch::text)
        .containsExactly("detection", "election", "promotion", "routing", "client");
  }

  @Test
  void a_node_accepts_writes_from_its_first_acknowledged_one_on() {
    Run run =
        Run.of(
            new EvidenceBuilder()
                .add(
                    new Event.CommitProbe(
                        9_000_000_000L,
                        2_000_000_000L,
                        "node2",
                        CommitResult.COMMITTED,
                        Optional.of(2)))
                .commits("node2", 9_100, 12_000, CommitResult.COMMITTED, 2)
                .build());
    assertThat(lane(run, "node2").rows().get(1)).extracting(Stretch::from).containsExactly(9.0);
  }

  @Test
  void no_write_seems_to_succeed_during_the_outage() {
    Run run = Run.of(Runs.failover().build());
    var outage = TimelineData.OutageTimes.of(PagesOfRuns.outage(run), Optional.empty());
    assertThat(ClientLanes.of(run, outage, Optional.empty()).getFirst().rows().getFirst())
        .hasSize(2)
        .allMatch(bar -> bar.to() < 10.001 || bar.from() > 13.401);
  }

  @Test
  void a_crowded_row_joins_its_short_states_and_keeps_the_long_ones() {
    var run = new EvidenceBuilder().server("node1", 0, 60_000, "PRIMARY", 1, false);
    for (long at = 60_000; at < 3_000_000; at += 100) {
      run.server("node1", at, at + 1, at % 200 == 0 ? "REPLICA" : "PRIMARY", 1, true);
    }
    assertThat(lane(Run.of(run.build()), "node1").rows().getLast())
        .extracting(Stretch::kind)
        .containsExactly(Kind.PRIMARY, Kind.CHANGING);
  }
}
