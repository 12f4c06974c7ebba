package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.cli.Called;
import dev.ordeal.evidence.SecretMask;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A certificate says no more than its trials. Three trials show 50 % at 80 %. */
class CertifiedSafetyTest {
  private static final String CRASH =
      "kill: { server: leader }, { expect: { writes: flowing }, within: 30s }";
  private static final String LOSS =
      """
      cut: { between: leader, and: every-replica, services: postgresql, by: silence }, { after: 2s, power-off: leader },
        { expect: { leader: another-node }, within: 40s }, { expect: { writes: flowing }, within: 20s }\
      """;
  private static final String IN_TIME = "writes-out: { at-most: 30s }";

  @TempDir Path folder;

  private Path scenario(String name, String environment, String steps, String promises)
      throws IOException {
    return Files.writeString(
        folder.resolve(name + ".yaml"),
        """
        scenario: %s
        environment: { based-on: three-nodes, %s }
        workload: { writes: 20/s }
        steps: [%s]
        promises: { %s }
        """
            .formatted(name, environment, steps, promises));
  }

  private Called certify(String state, String scenarios) throws IOException {
    Path objective =
        Files.writeString(
            folder.resolve("goal.yaml"),
            """
            objective: goal
            scenarios: [%s]
            promises: { writes-out: { at-most: 30s, in: 50%% } }
            confidence: 80%%
            """
                .formatted(scenarios));
    Called called =
        Called.with(
            "certify",
            objective.toString(),
            "--world=simulated",
            "--seed=1",
            "--folder=" + folder.resolve(state),
            "--key=" + folder.resolve("key.pem"));
    assertThat(called.error()).isEmpty();
    return called;
  }

  private Called verify(String state, String... options) {
    return CertifiedSample.verify(
        folder.resolve(state).resolve("certificate.html"), folder.resolve("key.pub"), options);
  }

  private Path firstRun(String in) throws IOException {
    try (var runs = Files.list(folder.resolve(in))) {
      return runs.sorted().findFirst().orElseThrow();
    }
  }

  @Test
  void each_scenario_keeps_its_own_safety_promises() throws IOException {
    scenario("banned", "", LOSS, IN_TIME + ", acknowledged-writes-lost: { exactly: 0 }");
    scenario("unpromised", "", LOSS, IN_TIME);

    for (Called called :
        List.of(certify("state", "banned.yaml, unpromised.yaml"), verify("state"))) {
      assertThat(called.exitCode()).as(called.error()).isEqualTo(ExitCode.BROKEN.number());
      assertThat(called.output())
          .containsPattern("refuted +banned: acknowledged-writes-lost")
          .containsPattern("shown +unpromised: leaders-at-once")
          .doesNotContain("unpromised: acknowledged-writes-lost");
    }
    assertThat(Called.with("judge", firstRun("state/evidence").toString()).exitCode())
        .isEqualTo(ExitCode.BROKEN.number());
  }

  @Test
  void a_cluster_that_never_fails_over_has_only_lower_bounds() throws IOException {
    scenario(
        "stuck",
        "agent: { tags: { node2: { nofailover: true }, node3: { nofailover: true } } }",
        "power-off: node1, wait: 15s",
        IN_TIME);

    for (Called called : List.of(certify("state", "stuck.yaml"), verify("state"))) {
      assertThat(called.exitCode()).as(called.error()).isEqualTo(ExitCode.INCONCLUSIVE.number());
      assertThat(called.output())
          .containsPattern("writes out +at least")
          .doesNotContain("\nupper limit");
    }
    assertThat(folder.resolve("state/certificate.html"))
        .content()
        .contains("Maximum: at least 1", "<td>at least 1", "no upper limit")
        .containsPattern("at least 1\\d\\.\\d{3} inconclusive");
    assertThat(folder.resolve("state/page.html")).content().contains("maximum at least 1");
  }

  @Test
  void a_step_that_fails_does_not_discard_the_safety_facts() throws IOException {
    scenario(
        "impatient",
        "",
        "power-off: leader, { expect: { leader: another-node }, within: 1ms }",
        IN_TIME);

    Called called = certify("state", "impatient.yaml");

    assertThat(called.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(called.output())
        .contains("split brain  none in")
        .doesNotContain("did not complete its steps");
  }

  @Test
  void earlier_attempts_are_recorded_unasked() throws IOException {
    scenario("crash", "", CRASH, IN_TIME);

    assertThat(certify("first", "crash.yaml").output()).contains("the first with this key");
    certify("second", "crash.yaml");

    assertThat(verify("second").output())
        .containsPattern("this is attempt 2 with this key; before it: .* UTC, shown");
    assertThat(certify("first", "crash.yaml").output()).contains("the first with this key");
  }

  @Test
  void a_later_run_is_compared_in_all_settings() throws IOException {
    scenario("crash", "", CRASH, IN_TIME);
    certify("state", "crash.yaml");
    Path changed =
        scenario(
            "changed",
            "replication: { mode: synchronous }, agent: { configuration: { failsafe_mode: true } }",
            CRASH,
            IN_TIME);
    Called.with(
        "run",
        changed.toString(),
        "--world=simulated",
        "--seed=1",
        "--runs=" + folder.resolve("runs"));

    Called same = verify("state", "--run", firstRun("state/evidence").toString());
    Called other = verify("state", "--run", firstRun("runs").toString());
    Called inContainers =
        CertifiedSample.verifyReleased("power-loss", "--run", firstRun("runs").toString());

    assertThat(same.exitCode()).as(same.output()).isZero();
    assertThat(other.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(other.output())
        .contains(
            "replication.mode is now SYNCHRONOUS, but the certificate states ASYNCHRONOUS",
            "agent.configuration.failsafe_mode is now true, but the certificate states none");
    assertThat(inContainers.output())
        .contains("world is now simulated")
        .doesNotContain("agent is now", "postgresql is now");
  }

  @Test
  void what_a_certificate_never_contains_is_named() throws IOException {
    scenario("crash", "", CRASH, IN_TIME);
    Path file = folder.resolve("crash.yaml");
    // The mark stands where an application's secrets were; an application cannot be simulated.
    Files.writeString(file, "about: a token " + SecretMask.HIDDEN + "\n" + Files.readString(file));
    certify("state", "crash.yaml");

    Called called = verify("state");

    assertThat(called.exitCode()).isZero();
    assertThat(called.output())
        .contains(
            "not compared the application's secrets in crash.yaml",
            "not compared three-nodes.yaml, which came from Ordeal");
  }

  @Test
  void a_loss_before_synchronous_mode_is_stated_and_refutes_nothing() throws IOException {
    scenario("late", "", LOSS + ", reconfigure: { synchronous_mode: true }, wait: 3s", IN_TIME);

    for (Called called : List.of(certify("state", "late.yaml"), verify("state"))) {
      assertThat(called.exitCode()).as(called.output() + called.error()).isZero();
      assertThat(called.output()).contains("were lost in 3 of 3", "does not forbid it");
    }
    assertThat(Called.with("judge", firstRun("state/evidence").toString()).exitCode()).isZero();
  }

  @Test
  void an_attempt_made_while_this_one_was_interrupted_is_listed() throws IOException {
    scenario("crash", "", CRASH, IN_TIME);
    certify("first", "crash.yaml");
    Path trials = folder.resolve("first/trials.jsonl");
    Files.write(trials, Files.readAllLines(trials).subList(0, 1));
    certify("second", "crash.yaml");

    assertThat(certify("first", "crash.yaml").output())
        .containsPattern("this is attempt 2 with this key; before it: .* UTC, shown");
  }
}
