package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Verdict;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.simulation.mistakes.Misbehaviour;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReplayLagTest {
  private static List<String> schedules(int version) {
    var generator =
        new ScheduleGenerator(List.of("three-nodes-quorum"), StoreKind.DEFAULT, version);
    return LongStream.rangeClosed(1, 60)
        .mapToObj(seed -> generator.generate(seed).draft().text())
        .toList();
  }

  @Test
  void version_2_differs_from_version_1_only_by_schedules_with_replay_lag() {
    List<String> first = schedules(1);
    List<String> added = schedules(2).stream().filter(text -> !first.contains(text)).toList();

    assertThat(first).noneMatch(text -> text.contains("recovery_min_apply_delay"));
    assertThat(added)
        .hasSizeBetween(3, 20)
        .allMatch(text -> text.contains("recovery_min_apply_delay"));
  }

  @Test
  void a_vote_with_the_replayed_position_loses_writes() {
    Path file =
        Path.of(System.getProperty("ordeal.home"), "scenarios/library/restarted-voter.yaml");
    Scenario scenario = ScenarioReader.read(file, new Problems()).orElseThrow();
    Set<Misbehaviour> planted = Set.of(Misbehaviour.VOTES_WITH_THE_REPLAYED_POSITION);

    assertThat(ScheduleRun.of(scenario, 1, Set.of()).broken()).isEmpty();
    assertThat(ScheduleRun.of(scenario, 1, planted).broken())
        .extracting(Verdict::promise)
        .contains(ScheduleGenerator.LOST);
  }
}
