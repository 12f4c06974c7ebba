package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GeneratorVersionsTest {
  private static List<DraftScenario> schedules(int version, int count) {
    var generator =
        new ScheduleGenerator(Exploration.defaultEnvironments(version), StoreKind.DEFAULT, version);
    return LongStream.rangeClosed(1, count)
        .mapToObj(seed -> generator.generate(seed).draft())
        .toList();
  }

  /** The hash is that of the release which had no other version. */
  @Test
  void version_1_gives_the_schedules_that_it_always_gave() {
    assertThat(schedules(1, 200).stream().map(GeneratorVersionsTest::schedule).toList().hashCode())
        .isEqualTo(-1252893457);
  }

  @Test
  void version_2_gives_the_schedules_that_it_always_gave() {
    assertThat(schedules(2, 200).stream().map(GeneratorVersionsTest::schedule).toList().hashCode())
        .isEqualTo(1573979783);
  }

  @Test
  void version_2_gives_valid_scenarios_with_all_its_faults_and_variations() {
    List<DraftScenario> drafts = schedules(2, 400);

    assertThat(drafts).allSatisfy(draft -> assertThat(draft.scenario().steps()).isNotEmpty());
    assertThat(drafts.stream().map(DraftScenario::text).collect(Collectors.joining()))
        .contains(
            "recovery_min_apply_delay",
            "replay:",
            "disturb-calls",
            "cut-archive",
            "slow-archive",
            "failover:",
            "synchronous_mode",
            "tags:",
            "nodes: 5");
  }

  @Test
  void version_3_gives_the_schedules_that_it_always_gave() {
    assertThat(schedules(3, 200).stream().map(GeneratorVersionsTest::schedule).toList().hashCode())
        .isEqualTo(-1282833032);
  }

  @Test
  void version_4_gives_the_schedules_that_it_always_gave() {
    assertThat(schedules(4, 200).stream().map(GeneratorVersionsTest::schedule).toList().hashCode())
        .isEqualTo(-1290986388);
  }

  @Test
  void version_4_gives_valid_scenarios_that_all_promise_a_leader() {
    List<DraftScenario> drafts = schedules(4, 400);

    assertThat(drafts)
        .allSatisfy(draft -> assertThat(draft.scenario().text()).contains("leader-when-possible"));
    assertThat(drafts.stream().map(DraftScenario::text).collect(Collectors.joining()))
        .contains(
            "schedule:",
            "only: starts",
            "only: promotions",
            "foreign-receiver",
            "changes-skipped",
            "archive-complete",
            "nofailover",
            "mode: strict",
            "1KB")
        .doesNotContain("after-leading");
  }

  @Test
  void version_4_excuses_no_synchronous_write_that_is_lost_with_a_key() {
    assertThat(schedules(4, 400))
        .filteredOn(draft -> draft.environment().plan().offers(Capability.SYNCHRONOUS_MODE))
        .filteredOn(draft ->
            draft.steps().stream()
                .anyMatch(step ->
                    List.of("delete-keys", "write-key", "store-snapshot").contains(step.verb())))
        .isNotEmpty()
        .allSatisfy(draft ->
            assertThat(draft.promises())
                .containsKeys(ScheduleGenerator.LOST, ScheduleGenerator.LEADERS_AT_ONCE));
  }

  @Test
  void version_3_also_pauses_checkpointers() {
    assertThat(schedules(3, 200))
        .filteredOn(draft -> draft.text().contains("checkpointer:"))
        .isNotEmpty()
        .allSatisfy(draft -> assertThat(draft.scenario().steps()).isNotEmpty());
  }

  @Test
  void no_schedule_hinders_both_an_agent_and_a_guardian() {
    assertThat(schedules(2, 400))
        .filteredOn(draft -> draft.steps().stream().anyMatch(DraftStep::hindersAgent))
        .isNotEmpty()
        .flatExtracting(DraftScenario::steps)
        .noneMatch(step -> step.targetsPart("guardian"));
  }

  @Test
  void a_soak_with_fast_failover_aims_at_the_ballot_in_one_environment() {
    List<String> environment = List.of("three-nodes-fast-failover");
    List<Scenario> rounds =
        LongStream.rangeClosed(1, 100)
            .mapToObj(seed -> Exploration.randomScenario(environment, seed))
            .toList();

    assertThat(rounds).filteredOn(round -> round.text().contains("$old")).hasSizeBetween(25, 60);
    assertThat(rounds.stream().map(round -> round.plan().withSkewableClocks()).distinct())
        .hasSize(1);
    assertThat(rounds).noneMatch(round -> round.text().contains("disturb-calls"));
  }

  /** Its tags excluded both standbys of a strict cluster, which then never started. */
  @Test
  void version_4_leaves_a_strict_cluster_a_standby() {
    var generator = new ScheduleGenerator(Exploration.defaultEnvironments(4), StoreKind.DEFAULT, 4);

    assertThat(generator.generate(6200743).draft().text())
        .contains("mode: strict")
        .doesNotContain("nosync");
  }

  /** Without {@code allow}, which only restates the promises that the schedule does not make. */
  private static String schedule(DraftScenario draft) {
    return draft.text().replaceAll("(?m)^allow: .*\n", "");
  }
}
