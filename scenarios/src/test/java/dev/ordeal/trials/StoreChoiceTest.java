package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.StoreKind;
import dev.ordeal.environment.plan.StorePlan;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.world.RealWorld;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoreChoiceTest {
  private static final String TEXT =
      """
      scenario: a member of the store restarts
      environment: %s
      workload: { writes: 10/s }
      steps:
        - restart: { member: etcd2, down-for: 1s }
      promises: { leaders-at-once: { at-most: 1 } }
      expected:
        any: { may-break: leaders-at-once, because: any }
        any-on-zookeeper: { may-break: leaders-at-once, because: any on zookeeper }
        patroni: { may-break: leaders-at-once, because: patroni }
        patroni-on-consul: { may-break: leaders-at-once, because: patroni on consul }
      """;
  private static final String ON_CONSUL =
      "{ based-on: five-stores, store: { kind: consul, raft-multiplier: 2 } }";

  private final Problems problems = new Problems();

  private Scenario scenario(String environment) {
    return ScenarioReader.read(
            "s.yaml", TEXT.formatted(environment), EnvironmentLibrary.shipped(), problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  private Scenario on(String store, Scenario scenario) {
    return StoreChoice.on(Optional.of(store), scenario, problems)
        .orElseThrow(() -> new AssertionError(problems.inOrder().toString()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "etcd",
        "etcd:default",
        "zookeeper",
        "zookeeper:default",
        "consul",
        "consul:default"
      })
  void a_choice_is_recognized_in_the_plan_that_it_makes(String text) {
    assertThat(StoreChoice.of(on(text, scenario("three-nodes")).plan())).hasToString(text);
  }

  @Test
  void the_number_of_members_stays_and_so_do_the_timers_of_the_same_kind() {
    Scenario own = scenario(ON_CONSUL);
    assertThat(on("consul", own)).isEqualTo(own);
    assertThat(on("zookeeper", own).plan().store())
        .isEqualTo(StorePlan.usual(StoreKind.ZOOKEEPER, 5));
  }

  @Test
  void timers_that_override_the_ttl_are_noted() {
    on("consul:default", scenario("three-nodes"));
    assertThat(problems.notes()).singleElement().asString().contains("ttl of 5s to 20s");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "redis", "consul:", "consul:fast", ":default", "consul }"})
  void an_unknown_store_is_one_problem(String text) {
    assertThat(StoreChoice.read(text, problems)).isEmpty();
    assertThat(problems.inOrder())
        .extracting(Problem::message)
        .containsExactly("unknown store `" + text + "`");
  }

  @ParameterizedTest
  @CsvSource({
    "reference, etcd, any",
    "reference, zookeeper, any on zookeeper",
    "patroni, zookeeper, patroni",
    "patroni, consul, patroni on consul"
  })
  void the_most_specific_expectation_applies(String agent, String store, String because) {
    assertThat(on(store, scenario("three-nodes")).expectedOf(agent).because()).isEqualTo(because);
  }

  @ParameterizedTest
  @CsvSource({
    "false, etcd, ''",
    "false, consul:default, ' --store consul:default'",
    "true, consul, ''",
    "true, etcd, ' --store etcd'"
  })
  void a_run_is_repeated_on_its_store(
      boolean isOnConsul, String store, String option, @TempDir Path folder) throws IOException {
    Scenario own = scenario(isOnConsul ? ON_CONSUL : "three-nodes");
    Path file = Files.writeString(folder.resolve("s.yaml"), own.text());
    RunDescription run = RunDescriptions.of(on(store, own), file, 7, RealWorld.of(7));
    assertThat(RepeatCommand.of(run, folder))
        .endsWith("--agent reference:5/1/2" + option + " --seed 7");
  }

  @Test
  void sets_on_different_stores_have_different_folders_and_commands() {
    TrialSet set =
        TrialSet.of(
                Path.of("s.yaml"), on("consul:default", scenario("three-nodes")), Optional.empty())
            .on(Optional.empty(), Optional.of("consul:default"));
    assertThat(set.folder(3)).isEqualTo("s-reference-5-1-2-consul-default-3");
    assertThat(set.again(1, 3)).contains(" --store consul:default ");
  }
}
