package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Outcome;
import dev.ordeal.engine.Judgement;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.simulation.mistakes.PlantedBug;
import dev.ordeal.trials.Simulation;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The explorer finds planted mistakes and shrinks their schedules, and finds nothing without a
 * mistake.
 */
class ExplorationTest {
  private static final List<String> ALL =
      List.of("three-nodes", "three-nodes-synchronous", "three-nodes-quorum");

  @TempDir private Path folder;

  private Exploration.Settings settings(List<String> environments, long first, int runs) {
    return settings(environments, first, runs, 2);
  }

  private Exploration.Settings settings(List<String> environments, long first, int runs, int jobs) {
    return new Exploration.Settings(
        environments,
        StoreKind.DEFAULT,
        first,
        runs,
        Optional.empty(),
        1,
        1,
        jobs,
        false,
        100,
        folder,
        Exploration.LATEST_GENERATOR);
  }

  private static ExplorationState explore(Exploration.Settings settings, PlantedBug... planted) {
    return new Exploration(settings, Set.of(planted)).explore(progress -> {});
  }

  /** {@link PlantedMistakesTest} covers all mistakes, without the search. */
  @ParameterizedTest
  @CsvSource({
    "KEEPS_WRITING_WITHOUT_LEASE, leaders-at-once, three-nodes, 50, 1",
    "MINDS_NO_UNREACHABLE_STORE, writes-out, three-nodes-failsafe, 1, 2"
  })
  @Tag("full")
  void finds_a_planted_mistake_and_shrinks_its_schedule(
      PlantedBug planted, String promise, String environment, long first, int jobs) {
    ExplorationState state = explore(settings(List.of(environment), first, 200, jobs), planted);

    // While one job shrinks its schedule, the other may find that the mistake breaks more promises.
    assertThat(state.found()).extracting(ExplorationState.Found::promise).contains(promise);
    ExplorationState.Found found =
        state.found().stream()
            .filter(each -> each.promise().equals(promise))
            .findFirst()
            .orElseThrow();
    System.out.printf(
        "%s: %s broken after %d schedules, %d steps; %s%n",
        planted, found.promise(), state.runs(), found.steps(), found.command());
    assertThat(found.steps()).isLessThanOrEqualTo(5);
    assertThat(found.words()).isNotBlank();
    long seed = Long.parseLong(found.command().replaceFirst(".*--seed ", ""));
    assertThat(outcome(Path.of(found.file()), promise, seed, Set.of(planted)))
        .isEqualTo(Outcome.FAIL);
    assertThat(outcome(Path.of(found.file()), promise, seed, Set.of()))
        .as("without the mistake")
        .isNotEqualTo(Outcome.FAIL);
  }

  private static Outcome outcome(Path file, String promise, long seed, Set<PlantedBug> planted) {
    var problems = new Problems();
    Scenario scenario =
        ScenarioReader.read(file, problems)
            .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
    return Judgement.of(scenario, Simulation.watch(scenario, seed, planted).evidence())
        .verdicts()
        .stream()
        .filter(verdict -> verdict.promise().equals(promise))
        .findFirst()
        .orElseThrow()
        .outcome();
  }

  @Test
  void finds_nothing_without_a_mistake() {
    ExplorationState state = explore(settings(ALL, 200, 12));
    assertThat(state.found()).isEmpty();
    assertThat(state.runs()).isEqualTo(12);
    assertThat(state.plays()).as("some have additional faults, at most two").isBetween(13L, 36L);
    assertThat(state.next()).isEqualTo(212);
    assertThat(state.repeated()).as("seed 200 is run twice").isEqualTo(1);
    assertThat(state.states()).hasSizeGreaterThan(12);
    assertThat(state.rules()).containsKeys("leader-race", "leading", "following");
  }

  @Test
  void a_second_call_continues_where_the_first_ended() {
    explore(settings(ALL, 7, 2));
    ExplorationState both = explore(settings(ALL, 7, 2));
    assertThat(both.runs()).isEqualTo(4);
    assertThat(both.next()).isEqualTo(11);
    assertThat(ExplorationState.read(folder)).isEqualTo(both);
  }

  @Test
  void shards_add_up_to_the_whole() {
    ExplorationState whole = explore(settings(ALL, 20, 4));
    ExplorationState odd = shard(1);
    ExplorationState even = shard(2);
    ExplorationState sum = odd.and(even);
    assertThat(sum.runs()).isEqualTo(whole.runs());
    assertThat(sum.plays()).isEqualTo(whole.plays());
    assertThat(sum.states()).isEqualTo(whole.states());
    assertThat(sum.rules()).isEqualTo(whole.rules());
  }

  private ExplorationState shard(int part) {
    return explore(
        new Exploration.Settings(
            ALL,
            StoreKind.DEFAULT,
            20,
            2,
            Optional.empty(),
            part,
            2,
            1,
            false,
            60,
            folder.resolve("shard" + part),
            Exploration.LATEST_GENERATOR));
  }

  @Test
  void a_seed_always_gives_the_same_schedule_and_another_seed_another() {
    var generator = new ScheduleGenerator(ALL);
    assertThat(generator.generate(3).draft().text())
        .isEqualTo(new ScheduleGenerator(ALL).generate(3).draft().text());
    assertThat(generator.generate(3).draft().text())
        .isNotEqualTo(generator.generate(4).draft().text());
  }

  @ParameterizedTest
  @CsvSource({
    "three-nodes-synchronous, acknowledged-writes-lost",
    "three-nodes-check-timeline, timelines-lost",
    "three-nodes-failsafe, leaders-at-once"
  })
  void an_environment_has_the_promises_that_it_is_made_for(String environment, String promise) {
    assertThat(new ScheduleGenerator(List.of(environment)).generate(1).draft().promises())
        .containsKey(promise);
  }

  @Test
  void generated_schedules_are_valid_scenarios() {
    var generator =
        new ScheduleGenerator(List.of("three-nodes", "five-stores", "three-nodes-quorum"));
    long steps = 0;
    for (long seed = 0; seed < 500; seed++) {
      DraftScenario draft = generator.generate(seed).draft();
      steps += draft.steps().size();
      assertThat(draft.scenario().steps()).hasSameSizeAs(draft.steps());
    }
    assertThat(steps).isGreaterThan(1500);
  }
}
