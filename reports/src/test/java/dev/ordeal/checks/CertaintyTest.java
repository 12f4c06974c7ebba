package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.OverloadTest;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Symptom;
import dev.ordeal.analysis.Symptoms;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.evidence.StoredJson;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A figure says no more than the evidence. */
class CertaintyTest {
  private static final long MS = 1_000_000;

  @Test
  void a_gap_makes_a_count_a_lower_bound_and_a_zero_unknown() {
    Evidence blind = Runs.withoutProbesOf("node3").sensor(0, Sensor.LEADER_KEY, "store", 0).build();

    assertThat(new LeadersAtOnce(1).judge(blind).figures().getFirst().text())
        .isEqualTo("at least 1");
    assertThat(new LeadersAtOnce(1).judge(Runs.failover().build()).figures().getFirst().text())
        .isEqualTo("1");
    assertThat(new Figure("writes lost", 0, "1").asLowerBound().certainty())
        .isEqualTo(Figure.Certainty.NOT_OBSERVED);
  }

  @Test
  void only_a_lower_bound_is_marked_in_files() {
    var exact = new Figure("writes out", 1.5, "s");

    assertThat(StoredJson.LINES.writeValueAsString(exact))
        .isEqualTo("{\"name\":\"writes out\",\"value\":1.5,\"unit\":\"s\"}");
    for (Figure figure : List.of(exact, exact.asLowerBound(), Figure.unknown("election", "s"))) {
      assertThat(
              StoredJson.LINES.readValue(StoredJson.LINES.writeValueAsString(figure), Figure.class))
          .isEqualTo(figure);
    }
  }

  @Test
  void service_that_returns_only_after_the_final_healing_holds_no_bound() {
    EvidenceBuilder run = ApplicationRuns.calls(Runs.failover(), at -> at >= 10_000 && at < 18_000);

    Runs.cannotSay(
        new ServiceRestored(Duration.ofSeconds(30), 0.95), run, "only after the last step");
    Runs.fails(new ServiceRestored(Duration.ofSeconds(2), 0.95), run, "the promise allows 2 s");
  }

  @Test
  void an_overload_may_explain_a_narrow_miss_but_no_wide_one() {
    EvidenceBuilder run = OverloadTest.overloaded();
    Runs.failover().build().events().stream()
        .filter(event -> !(event instanceof Event.ServerSample))
        .forEach(run::add);

    Runs.cannotSay(
        new WritesOut(Duration.ofSeconds(3)), run, "overloaded", "the promise allows 3 s");
    Runs.fails(new WritesOut(Duration.ofSeconds(1)), run, "allows 1 s");
    Runs.fails(new WritesOut(Duration.ofSeconds(3)), Runs.failover(), "allows 3 s");
  }

  @Test
  void sessions_that_idle_clients_lose_count_against_availability() {
    EvidenceBuilder run =
        new EvidenceBuilder()
            .phase(0, Phase.FAULTS)
            .appends("node1", 10, 4_000, 10, 1)
            .ended(5_000);
    Runs.passes(new Availability(0.999), run);

    run.add(new Event.ClientInterrupted(3_100 * MS, 1, 0, 3_000 * MS, true, 1, "08006"));

    Runs.fails(new Availability(0.999), run, "1 of the failures were queries of idle clients");
  }

  @Test
  void a_virtual_address_that_stays_with_the_old_primary_is_named() {
    EvidenceBuilder run =
        new EvidenceBuilder()
            .leader(1, "node2")
            .commits("node2", 0, 9_000, CommitResult.COMMITTED, 2)
            .failing(0, 9_000, 10, ClientOutcome.DEFINITE)
            .server("node1", 0, 9_000, "PRIMARY", 1, false);
    for (long at = 0; at < 9_000 * MS; at += 200 * MS) {
      run.add(new Event.AddressSample(at, at, "node1", Optional.of(true)));
      run.add(new Event.AddressSample(at, at, "node2", Optional.of(false)));
    }

    assertThat(
            new Symptoms(Run.of(run.build()), List.of()).during(1_000 * MS, 8_000 * MS, List.of()))
        .containsExactly(
            new Symptom(
                Symptom.Part.ADDRESS,
                List.of("node1"),
                "it stayed with node1, although node2 was the primary"));
  }

  @Test
  void a_second_primary_is_not_blamed_for_not_streaming() {
    EvidenceBuilder run =
        new EvidenceBuilder()
            .leader(1, "node2")
            .commits("node2", 0, 9_000, CommitResult.COMMITTED, 2)
            .server("node1", 0, 9_000, "PRIMARY", 1, false);

    assertThat(
            new Symptoms(Run.of(run.build()), List.of())
                .during(1_000 * MS, 8_000 * MS, List.of("node1")))
        .map(Symptom::observation)
        .containsExactly("it ran its server as a primary without being the leader");
  }

  @Test
  void steal_time_explains_a_miss_that_is_no_longer_than_it() {
    EvidenceBuilder run = OverloadTest.stolen(11_000, 500);
    Runs.failover().build().events().forEach(run::add);

    Runs.cannotSay(new WritesOut(Duration.ofSeconds(3)), run, "overloaded");
    Runs.fails(new WritesOut(Duration.ofMillis(2_500)), run, "allows 2.5 s");
  }
}
