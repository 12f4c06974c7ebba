package dev.ordeal.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.Range;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupRestoresTest {
  private static final long MS = 1_000_000;
  private static final Optional<String> NONE = Optional.empty();
  private static final Optional<String> POINT = Optional.of("point");

  private static Check promise(String point) {
    return new BackupRestores(List.of(point), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Writes from 100 to 900, each at the time of its number; the failover has lost the last. */
  private static EvidenceBuilder run() {
    return new EvidenceBuilder()
        .leader(0, "node1")
        .appends("node1", 100, 1000, 100, 1)
        .add(new Event.RestorePointSet(510 * MS, 499 * MS, "point"))
        .rows(1000, "node1", "w1", new Range(100, 800))
        .ended(5000);
  }

  private static Evidence restored(
      Optional<String> point, long last, Optional<String> archiveFault) {
    return restored(point, last, archiveFault, Optional.empty());
  }

  private static Check losing(long millis) {
    return new BackupRestores(
        List.of("latest"),
        Optional.empty(),
        Optional.of(Duration.ofMillis(millis)),
        Optional.empty());
  }

  private static Evidence restored(
      Optional<String> point,
      long last,
      Optional<String> archiveFault,
      Optional<Long> archiveAgeNs) {
    return run()
        .add(
            new Event.RestoreEnded(
                4000 * MS,
                2000 * MS,
                point,
                NONE,
                NONE,
                archiveFault,
                archiveAgeNs,
                Optional.of("7"),
                new TreeMap<>(Map.of("w1", List.of(new Range(1, last))))))
        .build();
  }

  @Test
  void the_end_of_the_archive_must_have_the_rows_of_the_final_leader() {
    Verdict verdict = promise("latest").judge(restored(NONE, 800, NONE));

    assertThat(verdict.outcome()).isEqualTo(Outcome.PASS);
    assertThat(verdict.figures())
        .contains(new Figure("restore time", 2, "s"), new Figure("recovery point", 0, "s"));
    assertThat(promise("latest").judge(restored(NONE, 900, NONE)).words())
        .contains("has 1 writes that node1 does not have");
  }

  @Test
  void missing_writes_are_reported_with_the_recovery_point_and_the_cause() {
    Verdict verdict =
        promise("latest")
            .judge(restored(NONE, 300, Optional.of("The archive lacks the segment X")));

    assertThat(verdict.outcome()).isEqualTo(Outcome.FAIL);
    assertThat(verdict.words()).contains("lacks 5 of 8", "The archive lacks the segment X");
    assertThat(verdict.figures()).contains(new Figure("recovery point", 0.4, "s"));
  }

  @Test
  void losing_allows_for_the_lag_of_an_archive_but_not_for_a_gap() {
    Check lenient = losing(400);
    assertThat(lenient.judge(restored(NONE, 300, NONE)).outcome()).isEqualTo(Outcome.PASS);
    assertThat(lenient.judge(restored(NONE, 200, NONE)).outcome()).isEqualTo(Outcome.FAIL);
    assertThat(lenient.judge(restored(NONE, 300, Optional.of("gap"))).outcome())
        .isEqualTo(Outcome.FAIL);
  }

  @Test
  void a_backup_without_any_write_of_the_run_may_be_of_any_age() {
    assertThat(losing(60_000).judge(restored(NONE, 1, NONE)).outcome())
        .isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(losing(400).judge(restored(NONE, 1, NONE)).outcome()).isEqualTo(Outcome.FAIL);
  }

  @Test
  void what_is_archived_during_the_restore_does_not_improve_the_recovery_point() {
    Evidence late = restored(NONE, 800, NONE, Optional.of(600 * MS));
    assertThat(losing(400).judge(late).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(losing(600).judge(late).outcome()).isEqualTo(Outcome.PASS);
    assertThat(losing(600).judge(late).figures()).contains(new Figure("recovery point", 0.6, "s"));
  }

  @ParameterizedTest
  @CsvSource({"550, INCONCLUSIVE", "750, FAIL"})
  void a_point_that_is_not_reached_breaks_it_only_if_it_has_survived_the_failover(
      long failover, Outcome outcome) {
    var failed =
        new Event.RestoreEnded(
            1,
            0,
            POINT,
            Optional.of("recovery ended"),
            NONE,
            NONE,
            Optional.empty(),
            NONE,
            new TreeMap<>());
    Evidence evidence =
        run()
            .leader(failover, "node2")
            .rows(1000, "node2", "w1", new Range(100, 800))
            .add(failed)
            .build();
    assertThat(promise("point").judge(evidence).outcome()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"300, FAIL", "400, PASS", "500, PASS", "600, FAIL"})
  void only_a_write_that_overlaps_a_restore_point_may_be_on_either_side(
      long last, Outcome outcome) {
    assertThat(promise("point").judge(restored(POINT, last, NONE)).outcome()).isEqualTo(outcome);
  }

  @Test
  void the_time_and_the_query_are_judged() {
    var strict =
        new BackupRestores(
            List.of("latest"),
            Optional.of(Duration.ofSeconds(1)),
            Optional.empty(),
            Optional.of(new BackupRestores.Query("select 8", "8")));

    assertThat(strict.judge(restored(NONE, 800, NONE)).words())
        .contains("took 2", "with `7` instead of `8`");
  }

  @Test
  void a_failed_restore_breaks_it_and_one_without_a_result_does_not() {
    var failed =
        new Event.RestoreEnded(
            1,
            0,
            NONE,
            Optional.of("the backup 1 is damaged"),
            NONE,
            NONE,
            Optional.empty(),
            NONE,
            new TreeMap<>());
    var unknown =
        new Event.RestoreEnded(
            1,
            0,
            NONE,
            NONE,
            Optional.of("timed out"),
            NONE,
            Optional.empty(),
            NONE,
            new TreeMap<>());

    assertThat(promise("latest").judge(run().add(failed).build()).outcome())
        .isEqualTo(Outcome.FAIL);
    assertThat(promise("latest").judge(run().add(unknown).build()).outcome())
        .isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(promise("latest").judge(run().build()).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
  }
}
