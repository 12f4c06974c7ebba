package dev.ordeal.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BusySchedulesTest {
  @ParameterizedTest
  @ValueSource(strings = {"three-nodes-synchronous", "three-nodes-fast-failover"})
  void schedules_are_valid_share_one_environment_and_cover_the_new_faults(String name) {
    var schedules = new BusySchedules(name, Optional.of(AgentPlan.usual(AgentPlan.Kind.PATRONI)));
    List<Scenario> all = LongStream.range(0, 60).mapToObj(schedules::scenario).toList();

    assertThat(all.stream().map(Scenario::plan).distinct())
        .singleElement()
        .matches(plan -> plan.offers(Capability.PATRONI) && plan.offers(Capability.BLOCK_STORAGE));
    assertThat(all)
        .allSatisfy(each ->
            assertThat(each.text())
                .contains(
                    "acknowledged-writes-lost",
                    "data-intact",
                    "archive-complete",
                    "changes-skipped"));
    assertThat(all.stream().map(Scenario::text).collect(Collectors.joining()))
        .contains(
            "hang-disk",
            "fail-disk",
            "slow-disk",
            "base-backup",
            "long-query",
            "foreign-receiver",
            "schedule:");
    assertThat(schedules.scenario(0).text()).isEqualTo(all.getFirst().text());
  }
}
