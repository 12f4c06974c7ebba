package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.simulation.mistakes.Misbehaviour;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Generated schedules on ZooKeeper. */
final class ZooKeeperSchedulesTest {
  private static final ScheduleGenerator THREE_NODES =
      new ScheduleGenerator(List.of("three-nodes"), StoreKind.ZOOKEEPER);

  @ParameterizedTest
  @CsvSource({
    "TRUSTS_A_ZOOKEEPER_MEMBER_ALONE, leaders-at-once, 923",
    "OPENS_A_NEW_SESSION_FOR_A_NEW_CONNECTION, every-node-streams-again, 9"
  })
  void a_stored_seed_finds_a_planted_mistake(Misbehaviour planted, String promise, long seed) {
    SeedRun found = SeedRun.of(THREE_NODES.generate(seed), seed, Set.of(planted));

    assertThat(found.run().broken()).extracting(Verdict::promise).contains(promise);
    assertThat(ScheduleRun.of(found.draft(), seed, Set.of()).broken())
        .as("without the mistake")
        .isEmpty();
  }

  @Test
  void a_seed_gives_the_same_evidence_again() {
    DraftScenario draft = THREE_NODES.generate(9).draft();

    assertThat(ScheduleRun.of(draft, 9, Set.of()).events())
        .isNotEmpty()
        .isEqualTo(ScheduleRun.of(draft, 9, Set.of()).events());
  }
}
