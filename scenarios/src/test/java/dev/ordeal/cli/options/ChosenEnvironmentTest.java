package dev.ordeal.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.RepeatCommand;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios are played on the environment of {@code --environment} instead of their own. */
class ChosenEnvironmentTest {
  private static final String COPY =
      "compose: { file: docker-compose.yml, logins: { superuser: { user: a, password: b } } }\n";

  @TempDir Path folder;

  @BeforeEach
  void writeEnvironments() throws IOException {
    Files.writeString(folder.resolve("docker-compose.yml"), "services: {}\n");
    Files.writeString(folder.resolve("copy.yaml"), COPY);
    Files.writeString(folder.resolve("two-nodes.yaml"), "nodes: [left, right]\n");
    Files.writeString(
        folder.resolve("scenario.yaml"),
        """
        scenario: a server crashes
        environment: { based-on: an-environment-that-is-gone, agent: { ttl: 30s } }
        workload: { writes: 20/s }
        steps:
          - kill: { server: leader }
          - expect: { writes: flowing }
            within: 20s
        promises:
          leaders-at-once: { at-most: 1 }
        """);
  }

  private Called call(String verb, String environment, String... others) {
    var words =
        new ArrayList<>(
            List.of(
                verb,
                folder.resolve("scenario.yaml").toString(),
                "--environment",
                environment,
                "--runs",
                folder.resolve("runs").toString()));
    words.addAll(List.of(others));
    return Called.with(words.toArray(String[]::new));
  }

  private Path onlyRun() throws IOException {
    try (var runs = Files.list(folder.resolve("runs"))) {
      return runs.findFirst().orElseThrow();
    }
  }

  @Test
  void a_run_on_it_can_be_judged_after_it_is_gone() throws IOException {
    Path environment = folder.resolve("two-nodes.yaml");

    Called run = call("run", environment.toString(), "--world", "simulated", "--seed", "1");

    assertThat(run.error()).isEmpty();
    assertThat(run.exitCode()).isZero();
    Files.delete(environment);
    assertThat(onlyRun().resolve("run.json")).content().contains("left", "right", "two-nodes");
    Called judged = Called.with("judge", onlyRun().toString());
    assertThat(judged.error()).isEmpty();
    assertThat(judged.exitCode()).isZero();
  }

  @Test
  void the_command_that_repeats_a_run_names_its_environment() throws IOException {
    call("run", folder.resolve("two-nodes.yaml").toString(), "--world", "simulated", "--seed", "1");
    RunDescription run = new RunFolder(onlyRun()).read().run();
    Path kept = onlyRun().resolve("environments/two-nodes.yaml");

    assertThat(RepeatCommand.of(run, onlyRun()))
        .contains("scenario.yaml --environment " + kept + " --agent reference:");

    // No option selects the agents of a copy, and its file is found from the user's.
    Files.writeString(kept, COPY);

    assertThat(RepeatCommand.of(run, onlyRun()))
        .endsWith("scenario.yaml --environment two-nodes.yaml --world simulated --seed 1");
  }

  @Test
  void trials_name_it_in_their_results_and_in_the_command_that_repeats_them() {
    Called trials =
        call("trials", "three-nodes-quorum", "--world", "simulated", "--count", "1", "--seed", "1");

    assertThat(trials.error()).isEmpty();
    assertThat(trials.exitCode()).isZero();
    assertThat(trials.output()).contains("three-nodes-quorum, reference:5/1/2, simulated");
  }

  @Test
  void several_are_compared() {
    Called compared =
        call(
            "compare",
            "three-nodes-quorum,three-nodes",
            "--agent",
            "reference",
            "--world",
            "simulated",
            "--count",
            "1");

    assertThat(compared.error()).isEmpty();
    assertThat(compared.output()).contains("three-nodes-quorum, ref").contains("three-nodes, ref");
  }

  /** Ordeal's images have what these steps need; those of a compose file may not. */
  @Test
  void steps_that_need_ordeals_own_images_are_refused_on_a_copy() {
    String copy = folder.resolve("copy.yaml").toString();
    String clock = "clock-of-the-primary-steps-back";

    assertThat(Called.with("run", clock, "--environment", copy).error())
        .contains("`skew` is not supported for Compose environments")
        .hasLineCount(1);
    assertThat(Called.with("trials", clock, clock, "--environment", copy).error())
        .contains("`skew` is not supported for Compose environments")
        .hasLineCount(1);
  }

  /** On another environment a verdict would say nothing of what the scenario is about. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "no-standby-left-in-strict-mode | strict synchronous replication",
        "store-away-in-failsafe-mode | `failsafe_mode`, which is not supported",
        "two-of-five-stores-and-the-primary-die | 5 store members",
      })
  void scenarios_about_another_configuration_are_refused_on_a_copy(String name, String premise) {
    var problems = new Problems();
    var chosen = ChosenEnvironment.read(folder.resolve("copy.yaml").toString(), problems);

    assertThat(LibraryNames.read(LibraryNames.file(Path.of(name)), chosen, problems)).isEmpty();

    assertThat(problems.inOrder())
        .singleElement()
        .asString()
        .contains(name + ".yaml:", ": this scenario needs " + premise);
  }

  @Test
  void a_store_of_one_member_is_no_other_subject() throws IOException {
    Path small = folder.resolve("one-store.yaml");
    Files.writeString(small, COPY + "store: { members: [etcd1] }\n");
    var problems = new Problems();
    var chosen = ChosenEnvironment.read(small.toString(), problems);

    assertThat(chosen.orElseThrow().plan().store().members()).hasSize(1);
    assertThat(LibraryNames.read(LibraryNames.file(Path.of("server-crashes")), chosen, problems))
        .isPresent();
  }

  @Test
  void without_a_port_for_reads_nothing_is_promised_of_them() throws IOException {
    Path copy = folder.resolve("writes-only.yaml");
    Files.writeString(copy, COPY.replace("compose: {", "compose: { ports: { reads: none },"));
    var problems = new Problems();
    var chosen = ChosenEnvironment.read(copy.toString(), problems);

    var crash = LibraryNames.read(LibraryNames.file(Path.of("server-crashes")), chosen, problems);
    assertThat(problems.inOrder()).isEmpty();
    assertThat(crash.orElseThrow().workload().readsPerSecond()).isZero();
    assertThat(crash.orElseThrow().workload().writesPerSecond()).isPositive();
    assertThat(crash.orElseThrow().promises())
        .extracting(promise -> promise.promise())
        .contains("writes-out")
        .doesNotContain("replica-reads-never-go-back");

    Path balanced = folder.resolve("balanced.yaml");
    Files.writeString(
        balanced,
        Files.readString(folder.resolve("scenario.yaml"))
            .replace("writes: 20/s", "writes: 20/s, reads: 20/s")
            .replace("leaders-at-once: { at-most: 1 }", "reads-misrouted: { at-most: 0 }"));
    assertThat(LibraryNames.read(balanced, chosen, problems)).isEmpty();
    assertThat(problems.inOrder().toString()).contains("`reads-misrouted` needs a read port");
  }

  @Test
  void no_certificate_publishes_a_password() {
    Called certified =
        Called.with(
            "certify",
            "server-crashes",
            "--promise",
            "leaders-at-once: { at-most: 1, in: 99% }",
            "--environment",
            folder.resolve("copy.yaml").toString(),
            "--folder",
            folder.resolve("certification").toString());

    assertThat(certified.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(certified.error())
        .contains("this password would be published in the certificate")
        .hasLineCount(1);
  }

  @Test
  void a_node_cannot_be_cut_from_everything_if_the_store_has_no_members() throws IOException {
    Path copy = Files.writeString(folder.resolve("consul.yaml"), COPY + "store: { members: 0 }\n");
    Path scenario = folder.resolve("scenario.yaml");
    Files.writeString(
        scenario,
        Files.readString(scenario)
            .replace(
                "kill: { server: leader }",
                "cut: { between: leader, and: everything-else, by: stall }"));
    String reason = "`everything-else` would not include the agents' store";

    assertThat(call("run", copy.toString(), "--world", "simulated").error()).contains(reason);
    assertThat(call("run", folder.resolve("copy.yaml").toString(), "--world", "simulated").error())
        .contains("cannot be simulated")
        .doesNotContain(reason);
  }

  @Test
  void what_cannot_work_is_refused_in_one_line() {
    String copy = folder.resolve("copy.yaml").toString();

    assertThat(call("run", "three-node").error())
        .isEqualTo(
            "--environment: there is no environment `three-node`; did you mean `three-nodes`?\n");
    assertThat(call("run", "no/such.yaml").error())
        .isEqualTo("no/such.yaml:1:1: there is no such file; check the path\n");
    assertThat(call("run", copy, "--world", "simulated").error())
        .endsWith("a Compose environment cannot be simulated; run the scenario in containers\n")
        .hasLineCount(1);
    assertThat(call("trials", copy, "--world", "simulated").error()).hasLineCount(1);
    assertThat(call("run", copy, "--agent", "patroni").error())
        .isEqualTo(
            "--agent: --agent is not supported for Compose environments; omit it, or use an"
                + " environment without `compose`\n");
    assertThat(call("trials", copy, "--agent", "patroni").error()).hasLineCount(1);
    assertThat(Called.with("soak", "--environment", copy).error()).hasLineCount(1);
    assertThat(Called.with("up", copy, "--spare").error()).hasLineCount(1);
  }
}
