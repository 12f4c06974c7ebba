package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.Found;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CertificationProgressTest {
  private static final int TRIALS = 59;
  private static final PlannedPromise WRITES =
      new PlannedPromise(
          "writes-out",
          "{ at-most: 5s }",
          "at most 5 s",
          Optional.of(0.95),
          SamplingPlan.of(0.95, 0.95, TRIALS),
          Optional.empty());
  private static final PlannedPromise LEADERS =
      new PlannedPromise(
          "leaders-at-once",
          "{ at-most: 1 }",
          "at most 1",
          Optional.empty(),
          SamplingPlan.everyTrial(TRIALS),
          Optional.empty());
  private static final CertificationPlan PLAN =
      new CertificationPlan(
          "0.1.0",
          "orders",
          Instant.EPOCH,
          Duration.ofDays(90),
          "simulated",
          "reference:5/1/2",
          1,
          TRIALS,
          0.95,
          WRITES.plan().missesRefuting(),
          List.of(WRITES, LEADERS),
          List.of("crash"),
          List.of(),
          Shard.ALL,
          Optional.empty(),
          Optional.empty());

  private final CertificationProgress progress = new CertificationProgress(PLAN, List.of());
  private long seed = 1;

  private void run(int count, Outcome writes, Outcome leaders, boolean completed) {
    for (int i = 0; i < count; i++) {
      var found = new TreeMap<String, Found>();
      found.put("writes-out", new Found(writes, OptionalDouble.empty()));
      found.put("leaders-at-once", new Found(leaders, OptionalDouble.empty()));
      progress.add(
          new StoredTrial(
              new TrialRecord(
                  "crash",
                  seed++,
                  0,
                  writes.worse(leaders),
                  completed,
                  found,
                  "",
                  Optional.empty(),
                  Optional.empty()),
              new TreeMap<>(),
              Instant.EPOCH,
              1,
              false,
              Optional.empty()));
    }
  }

  @Test
  void ends_only_when_every_promise_is_decided() {
    run(TRIALS - 1, Outcome.PASS, Outcome.PASS, true);
    assertThat(progress.hasEnded()).isFalse();
    assertThat(progress.result()).isEqualTo(Result.NOT_SHOWN);
    run(1, Outcome.PASS, Outcome.PASS, true);
    assertThat(progress.hasEnded()).isTrue();
    assertThat(progress.result()).isEqualTo(Result.SHOWN);
  }

  @Test
  void a_broken_promise_of_every_trial_leaves_the_others_to_be_shown() {
    run(1, Outcome.PASS, Outcome.FAIL, true);
    assertThat(progress.result()).isEqualTo(Result.REFUTED);
    assertThat(progress.hasEnded()).isFalse();
    run(TRIALS - 1, Outcome.PASS, Outcome.PASS, true);
    assertThat(progress.hasEnded()).isTrue();
    assertThat(progress.result("crash", WRITES)).isEqualTo(Result.SHOWN);
  }

  @Test
  void a_refuted_promise_ends_it_for_those_of_every_trial_too() {
    run(WRITES.plan().missesRefuting(), Outcome.FAIL, Outcome.PASS, true);
    assertThat(progress.hasEnded()).isTrue();
    assertThat(progress.result("crash", LEADERS)).isEqualTo(Result.NOT_SHOWN);
  }

  @Test
  void too_many_inconclusive_trials_end_it_without_a_result() {
    run(WRITES.plan().missesRefuting(), Outcome.INCONCLUSIVE, Outcome.PASS, true);
    assertThat(progress.hasEnded()).isTrue();
    assertThat(progress.result()).isEqualTo(Result.NOT_SHOWN);
  }

  @Test
  void a_scenario_that_did_not_finish_shows_nothing() {
    run(1, Outcome.PASS, Outcome.PASS, false);
    assertThat(progress.count("crash", WRITES)).isEqualTo(new TrialCount(0, 0, 1));
    run(1, Outcome.FAIL, Outcome.PASS, false);
    assertThat(progress.count("crash", WRITES)).isEqualTo(new TrialCount(0, 1, 1));
  }

  @Test
  void shards_have_every_trial_once() {
    for (int index = 0; index < 20; index++) {
      int at = index;
      assertThat(List.of(new Shard(1, 3), new Shard(2, 3), new Shard(3, 3)))
          .filteredOn(shard -> shard.has(at))
          .hasSize(1);
    }
    assertThat(Shard.read("3/20")).contains(new Shard(3, 20));
    assertThat(List.of("0/3", "4/3", "3", "1/0", "-1/2")).allMatch(s -> Shard.read(s).isEmpty());
  }
}
