package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.simulation.mistakes.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Generated schedules on ZooKeeper and Consul. */
final class StoreSchedulesTest {
  private static ScheduleGenerator threeNodes(StoreKind store) {
    return new ScheduleGenerator(List.of("three-nodes"), store, 1);
  }

  @ParameterizedTest
  @CsvSource({
    "ZOOKEEPER, TRUSTS_A_ZOOKEEPER_MEMBER_ALONE, leaders-at-once, 923",
    "ZOOKEEPER, OPENS_A_NEW_SESSION_FOR_A_NEW_CONNECTION, every-node-streams-again, 9",
    "CONSUL, KEEPS_THE_SESSION_BEHAVIOR_RELEASE, writes-out, 2",
    "CONSUL, COUNTS_ON_FOUR_TIMES_THE_SESSION_TTL, writes-misrouted, 39",
    "CONSUL, EXPECTS_AN_EQUAL_VALUE_TO_ADVANCE_THE_INDEX, leaders-at-once, 70"
  })
  @Tag("full")
  void a_stored_seed_finds_a_planted_mistake(
      StoreKind store, PlantedBug planted, String promise, long schedule) {
    // A change of timing can move a race to another seed; the result is the same in every run.
    long seed = schedule;
    SeedRun found = SeedRun.of(threeNodes(store).generate(schedule), seed, Set.of(planted));
    while (found.run().broken().isEmpty() && ++seed < schedule + 12) {
      found = SeedRun.of(threeNodes(store).generate(schedule), seed, Set.of(planted));
    }

    assertThat(found.run().broken()).extracting(Verdict::promise).contains(promise);
    assertThat(ScheduleRun.of(found.draft(), seed, Set.of()).broken())
        .as("without the mistake")
        .isEmpty();
  }

  @Test
  void a_shrunk_schedule_stays_on_its_store() {
    DraftScenario draft =
        new ScheduleGenerator(List.of("five-stores"), StoreKind.CONSUL, 1).generate(1).draft();

    DraftScenario simpler = draft.withEnvironment(draft.environment().named("three-nodes"));

    assertThat(draft.scenario().plan().store().members()).isEqualTo(StoreKind.CONSUL.members(5));
    assertThat(simpler.scenario().plan().store().members()).isEqualTo(StoreKind.CONSUL.members(3));
  }

  @ParameterizedTest
  @CsvSource({"ZOOKEEPER, 9", "CONSUL, 29"})
  void a_seed_gives_the_same_evidence_again(StoreKind store, long seed) {
    DraftScenario draft = threeNodes(store).generate(seed).draft();

    assertThat(ScheduleRun.of(draft, seed, Set.of()).events())
        .isNotEmpty()
        .isEqualTo(ScheduleRun.of(draft, seed, Set.of()).events());
  }

  /** An election takes Consul about three seconds, too long for the shipped leases. */
  @Test
  void only_a_long_lease_must_outlast_the_faults_of_one_server(@TempDir Path folder)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("long-lease.yaml"), "store: { kind: consul }\nagent: { ttl: 20s }\n");

    List<DraftScenario> drafts = onOneServer(new ScheduleGenerator(List.of(file.toString())));

    assertThat(onOneServer(threeNodes(StoreKind.CONSUL))).isEmpty();
    assertThat(drafts)
        .hasSizeGreaterThan(5)
        .flatExtracting(DraftScenario::steps)
        .as("a cut between a node and one server")
        .noneMatch(step -> step.meaning().toString().contains("and=consul"));
    assertThat(ScheduleRun.of(drafts.getFirst(), 1, Set.of()).broken()).isEmpty();
  }

  private static List<DraftScenario> onOneServer(ScheduleGenerator generator) {
    return LongStream.range(1, 150)
        .mapToObj(seed -> generator.generate(seed).draft())
        .filter(draft ->
            draft.promises().keySet().containsAll(Set.of("leader-changes", ScheduleGenerator.LOST)))
        .toList();
  }
}
