package dev.ordeal.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environment.plan.EnvironmentLibrary;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StepReaderTest {
  private final StepReader reader = new StepReader(threeNodes());

  private static EnvironmentPlan threeNodes() {
    return EnvironmentLibrary.shipped()
        .find("three-nodes", new Position("test", 1, 1), new Problems())
        .orElseThrow();
  }

  private Optional<Step> read(String text) {
    return reader.read("step", text, new Problems());
  }

  private List<String> problemsOf(String text) {
    var problems = new Problems();
    assertThat(reader.read("step", text, problems)).isEmpty();
    return problems.inOrder().stream().map(Object::toString).toList();
  }

  @Test
  void a_step_is_read_as_in_a_scenario() {
    Step step = read("cut: { between: leader, and: etcd1, by: silence }\nfor: 10s").orElseThrow();
    assertThat(step.action()).isInstanceOf(StepAction.OnFlows.class);
    assertThat(step.lasting()).contains(Duration.ofSeconds(10));
  }

  @Test
  void problems_name_their_position() {
    assertThat(problemsOf("kil: leader"))
        .containsExactly("step:1:1: unknown key `kil` in a step; did you mean `kill`?");
    assertThat(problemsOf("kill: node9"))
        .containsExactly("step:1:7: there is no member `node9`; did you mean `node1`?");
    assertThat(problemsOf("power-off leader")).hasSize(1).first().asString().startsWith("step:1:1");
    assertThat(problemsOf("")).containsExactly("step:1:1: the file is empty");
  }

  @Test
  void a_reference_to_a_fault_needs_that_fault_in_an_earlier_step() {
    assertThat(problemsOf("start: the-powered-off")).isNotEmpty();
    assertThat(read("power-off: leader")).isPresent();
    assertThat(read("start: the-powered-off")).isPresent();
  }

  /** As the engine does: {@code start} ends a restart before its time. */
  @Test
  void start_may_follow_a_restart() {
    assertThat(problemsOf("start: etcd1")).isNotEmpty();
    assertThat(read("restart: { member: etcd1, down-for: 1m }")).isPresent();
    assertThat(read("start: etcd1")).isPresent();
  }

  @Test
  void an_invalid_step_does_not_count_as_an_earlier_step() {
    assertThat(problemsOf("power-off: node9")).isNotEmpty();
    assertThat(problemsOf("start: the-powered-off")).isNotEmpty();
  }

  @Test
  void steps_that_wait_or_switch_off_a_sensor_are_rejected() {
    for (String text :
        List.of(
            "wait: 5s",
            "expect: { leader: nobody }",
            "expect: { leader: nobody }\nwithin: 5s",
            "blind: { sensor: commit }")) {
      assertThat(problemsOf(text))
          .hasSize(1)
          .first()
          .asString()
          .contains(
              "steps that wait, expect, blind a sensor or prepare a restore can be used only in a"
                  + " scenario file");
    }
    assertThat(problemsOf("kill: leader\nafter: 5s"))
        .containsExactly("step:2:1: `after` is only supported in scenarios; remove it");
  }
}
