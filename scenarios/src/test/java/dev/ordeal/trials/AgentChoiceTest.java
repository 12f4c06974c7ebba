package dev.ordeal.trials;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentChoiceTest {
  private static final Path FILE =
      Path.of(System.getProperty("ordeal.home"), "scenarios/library/primary-loses-power.yaml");

  private final Problems problems = new Problems();

  private Scenario scenario() {
    return ScenarioReader.read(FILE, problems).orElseThrow();
  }

  private Scenario under(String words) {
    return AgentChoice.under(Optional.of(words), scenario(), problems).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "patroni, patroni:20/1/3",
    "patroni:minimum, patroni:20/1/3",
    "patroni:default, patroni:30/10/10",
    "patroni:45/5/20, patroni:45/5/20",
    "reference, reference:5/1/2",
    "reference:minimum, reference:2/1/1",
    "reference:20/1/3, reference:20/1/3",
    "reference:2.5/0.5/1, reference:2.5/0.5/1",
  })
  void words_choose_an_agent_and_its_times(String words, String chosen) {
    assertThat(AgentChoice.of(under(words).plan())).hasToString(chosen);
    assertThat(problems.isEmpty()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "patrony | --agent:1:1: unknown agent `patrony`; use reference or patroni, optionally with"
            + " ttl/loop_wait/retry_timeout, such as patroni:30/10/10",
        "patroni:30/10 | --agent:1:1: invalid agent timing `30/10`; use default, minimum, or"
            + " ttl/loop_wait/retry_timeout in seconds, such as 20/1/3",
        "reference:fast | --agent:1:1: invalid agent timing `fast`; use default, minimum, or"
            + " ttl/loop_wait/retry_timeout in seconds, such as 2/1/1",
      })
  void invalid_words_are_reported_with_valid_ones(String words, String problem) {
    assertThat(AgentChoice.read(words, problems)).isEmpty();
    assertThat(problems.inOrder()).extracting(Problem::toString).containsExactly(problem);
  }

  @Test
  void times_that_an_agent_rejects_are_reported() {
    assertThat(AgentChoice.under(Optional.of("patroni:10/1/3"), scenario(), problems)).isEmpty();
    assertThat(problems.inOrder())
        .singleElement()
        .asString()
        .contains("Patroni does not accept a ttl of less than 20s");
  }

  @Test
  void an_agent_without_a_guardian_is_rejected_if_a_step_needs_one() {
    Path file = FILE.resolveSibling("guardian/guardian-freezes-then-agent.yaml");
    Scenario scenario = ScenarioReader.read(file, problems).orElseThrow();
    Scenario changed = AgentChoice.under(Optional.of("patroni"), scenario, problems).orElseThrow();
    assertThat(Simulation.suitsWorld(changed, false, problems)).isFalse();
    assertThat(problems.inOrder())
        .extracting(Problem::toString)
        .containsExactly(
            file
                + ":9:14: `guardian` needs the reference agent; use an environment with that"
                + " agent");
    assertThat(AgentChoice.under(Optional.of("reference"), scenario, problems)).isPresent();
  }

  @Test
  void a_scenario_keeps_everything_except_its_agent() {
    Scenario changed = under("patroni:default");
    assertThat(changed.plan().agent().kind()).isEqualTo(AgentPlan.Kind.PATRONI);
    assertThat(changed.plan().nodes()).isEqualTo(scenario().plan().nodes());
    assertThat(changed.plan().route()).isEqualTo(scenario().plan().route());
    assertThat(changed.promises()).isEqualTo(scenario().promises());
    assertThat(AgentChoice.under(Optional.empty(), scenario(), problems)).contains(scenario());
  }

  @Test
  void the_offset_of_a_run_is_within_a_loop_of_the_chosen_agent() {
    assertThat(scenario().offset()).isEqualTo(Duration.ofSeconds(1));
    assertThat(under("patroni:default").offset()).isEqualTo(Duration.ofSeconds(10));
    Scenario none = scenario().with(scenario().plan(), Duration.ZERO);
    assertThat(AgentChoice.under(Optional.of("patroni:default"), none, problems).orElseThrow())
        .returns(Duration.ZERO, Scenario::offset);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "proxy: { check-interval: 200ms } | 1666",
        "proxy: { check-interval: 2500ms } | 3333",
        "proxy: { check-interval: 8s } | 5000",
        "store: { kind: zookeeper } | 5000"
      })
  void the_offset_of_a_trial_covers_the_cycles_of_proxy_and_store(
      String setting, long millis, @TempDir Path folder) throws IOException {
    Path file = folder.resolve("offset.yaml");
    Files.writeString(
        file,
        """
        scenario: offset
        environment: { based-on: three-nodes, %s }
        workload: { writes: 20/s }
        steps: [{ power-off: leader }]
        promises: { leaders-at-once: { at-most: 1 } }
        """
            .formatted(setting));
    Scenario read = ScenarioReader.read(file, problems).orElseThrow();

    assertThat(TrialSet.of(file, read, Optional.empty()).scenario().offset())
        .isCloseTo(Duration.ofMillis(millis), Duration.ofMillis(1));
  }

  @Test
  void the_offset_of_a_trial_ranges_over_the_time_between_two_renewals() {
    Scenario changed = under("patroni:default");
    assertThat(TrialSet.of(FILE, changed, Optional.empty()).scenario().offset())
        .isEqualTo(Duration.ofSeconds(10));
    assertThat(
            TrialSet.of(FILE, changed, Optional.of(SimulationDelays.shipped())).scenario().offset())
        .isEqualTo(Duration.ofSeconds(30));
    Scenario none = changed.with(changed.plan(), Duration.ZERO);
    assertThat(TrialSet.of(FILE, none, Optional.empty()).scenario().offset()).isZero();
  }

  @Test
  void the_command_that_repeats_a_trial_names_agent_and_seed() {
    TrialSet set = TrialSet.of(Path.of("x/loses.yaml"), under("patroni"), Optional.empty());
    assertThat(set.again(1, 7))
        .endsWith("/ordeal trials x/loses.yaml --agent patroni:20/1/3 --count 1 --seed 7");
    assertThat(set.folder(7)).isEqualTo("loses-patroni-20-1-3-7");
  }
}
