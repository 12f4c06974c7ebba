package dev.ordeal.pages.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.Outage;
import dev.ordeal.analysis.Overload;
import dev.ordeal.analysis.Run;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ExplanationTest {
  private static final PhaseText TIMING = PhaseText.withFreeKey(Optional.of(5.0));

  private static Explanation of(EvidenceBuilder run, Expected expected) {
    Evidence evidence = run.build();
    return Explanation.of(
        Judge.judge(PagesOfRuns.PROMISES, evidence),
        expected,
        PagesOfRuns.outage(Run.of(evidence)),
        TIMING);
  }

  private static Verdict verdict(String promise, Outcome outcome, String words) {
    return new Verdict(promise, "", outcome, words, List.of(), List.of());
  }

  @Test
  void a_held_run_says_how_long_writes_were_out_and_what_took_longest() {
    Explanation held =
        of(
            PagesOfRuns.failover().commits("node3", 0, 25_000, CommitResult.READ_ONLY, 1),
            Expected.HOLDS);
    assertThat(held.headline()).isEqualTo("Held");
    assertThat(held.why())
        .isEqualTo(
            "Both promises held. Clients could not write for 3.402 s. Most of that time (2 s) was"
                + " spent waiting until the old leader's key expired or was released; the key"
                + " expires 5 s after its last renewal.");
  }

  @Test
  void a_fast_failover_is_not_explained_by_the_lease() {
    assertThat(withFastFailover(PagesOfRuns.failover().leader(11_900, "node2")))
        .endsWith("until the standbys had voted to replace the leader.");
    assertThat(withFastFailover(PagesOfRuns.failover()))
        .endsWith("the key expires 30 s after its last renewal.");
  }

  @Test
  void a_ballot_ends_the_detection_even_if_its_winner_is_not_promoted() {
    assertThat(withFastFailover(PagesOfRuns.failover().leader(11_900, "node3")))
        .endsWith("until the standbys had voted to replace the leader.");
  }

  @Test
  void a_key_that_is_overwritten_while_its_leader_commits_is_no_fast_failover() {
    EvidenceBuilder overwritten =
        PagesOfRuns.failover()
            .leader(11_900, "node2")
            .commits("node1", 10_000, 13_000, CommitResult.COMMITTED, 1);
    assertThat(withFastFailover(overwritten))
        .endsWith("until the leader key passed to another node.");
  }

  private static String withFastFailover(EvidenceBuilder evidence) {
    var timing = new TreeMap<>(Map.of("ttl", 30.0, "fast_failover_timeout", 0.4));
    Run run = Run.of(evidence.run(each -> each.withSettings(timing, Optional.empty())).build());
    Optional<Outage> outage = Outage.longest(run);
    return Explanation.of(
            List.of(verdict("writes-out", Outcome.PASS, "")),
            Expected.HOLDS,
            PagesOfRuns.outage(run),
            PhaseText.of(run, outage))
        .why();
  }

  @Test
  void two_writers_at_once_are_named() {
    EvidenceBuilder run =
        PagesOfRuns.failover()
            .commits("node3", 0, 15_000, CommitResult.READ_ONLY, 1)
            .commits("node3", 15_000, 15_400, CommitResult.COMMITTED, 3)
            .commits("node3", 15_400, 25_000, CommitResult.READ_ONLY, 1);
    Explanation broken = of(run, Expected.HOLDS);
    assertThat(broken.headline()).isEqualTo("Broken");
    assertThat(broken.why())
        .startsWith("node2 and node3 committed writes at the same time, from 15.002 s to ");
    var expected =
        new Expected(List.of("leaders-at-once"), List.of(), List.of(), "it has no watchdog");
    assertThat(of(run, expected).headline()).isEqualTo("Broken, as expected");
  }

  @Test
  void an_inconclusive_run_says_what_is_missing() {
    Explanation unknown = of(PagesOfRuns.failover(), Expected.HOLDS);
    assertThat(unknown.headline()).isEqualTo("Inconclusive");
    assertThat(unknown.why())
        .isEqualTo(
            "It cannot be ruled out that two nodes accepted writes at once. No test write on node3"
                + " was recorded from 0.000 s to 24.982 s. The other promise held.");
  }

  @Test
  void a_time_that_an_overload_may_explain_is_not_in_doubt() {
    Verdict late = verdict("writes-out", Outcome.INCONCLUSIVE, Overload.EXCUSE + ". It took 3 s.");

    assertThat(Explanation.of(List.of(late), Expected.HOLDS, Optional.empty(), TIMING).why())
        .isEqualTo("The bound of writes-out was exceeded. " + Overload.EXCUSE + ".");
  }

  @Test
  void the_worst_unexpected_violation_comes_first() {
    var expected = new Expected(List.of("leaders-at-once"), List.of(), List.of(), "so it is");
    Explanation broken =
        Explanation.of(
            List.of(
                verdict("availability", Outcome.FAIL, "Only 90 %."),
                verdict("leaders-at-once", Outcome.FAIL, "Two at once."),
                verdict("acknowledged-writes-lost", Outcome.FAIL, "7 of 90 are gone. So it is."),
                verdict("false-failovers", Outcome.INCONCLUSIVE, "Who knows.")),
            expected,
            Optional.empty(),
            TIMING);
    assertThat(broken.why())
        .isEqualTo(
            "7 of 90 are gone. Also broken: too many operations failed (availability); two"
                + " nodes accepted writes at once (leaders-at-once).");
  }

  @Test
  void too_long_an_outage_is_explained_by_its_longest_phase() {
    Evidence evidence = PagesOfRuns.failover().build();
    Verdict late = new WritesOut(Duration.ofSeconds(3)).judge(evidence);
    assertThat(
            Explanation.of(
                    List.of(late),
                    Expected.HOLDS,
                    PagesOfRuns.outage(Run.of(evidence)),
                    PhaseText.withFreeKey(Optional.empty()))
                .why())
        .isEqualTo(
            "Clients could not write for 3.402 s. Most of that time (2 s) was spent waiting until"
                + " the old leader's key expired or was released. Promised: at most 3 s.");
  }

  @Test
  void a_promise_that_held_against_expectation_is_said_to() {
    var expected = new Expected(List.of("availability"), List.of(), List.of(), "so it is");
    Explanation held =
        Explanation.of(
            List.of(verdict("availability", Outcome.PASS, "All.")),
            expected,
            Optional.empty(),
            TIMING);
    assertThat(held.headline()).isEqualTo("Held, against expectation");
    assertThat(held.why()).isEqualTo("The promise held.");
  }
}
