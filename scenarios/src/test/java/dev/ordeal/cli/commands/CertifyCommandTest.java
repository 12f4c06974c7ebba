package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.certificate.StoredCertificate;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.cli.Called;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.OrdealVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whole certifications in simulation: eight trials show 80 % at 80 %. */
class CertifyCommandTest {
  private static final int TRIALS = 8;
  private static final String SCENARIO =
      """
      scenario: the server crashes
      environment: three-nodes
      workload: { writes: 50/s }
      steps:
        - kill: { server: leader }
        - expect: { writes: flowing }
          within: 30s
      promises:
        writes-out: { at-most: 1ms }
      """;

  @TempDir Path folder;
  private Path objective;
  private Path state;

  @BeforeEach
  void writeFiles() throws IOException {
    Files.writeString(folder.resolve("crash.yaml"), SCENARIO);
    objective = writeObjective("15s");
    state = folder.resolve("state");
  }

  private Path writeObjective(String bound) throws IOException {
    return Files.writeString(
        folder.resolve("orders.yaml"),
        """
        objective: orders are taken again soon
        scenarios: crash.yaml
        promises:
          writes-out: { at-most: %s, in: 80%% }
          leaders-at-once: { at-most: 1 }
        confidence: 80%%
        """
            .formatted(bound));
  }

  private Called certify(String... more) {
    List<String> arguments = new ArrayList<>(List.of("certify", objective.toString()));
    arguments.addAll(List.of("--world", "simulated", "--key", folder.resolve("key.pem") + ""));
    arguments.addAll(List.of(more));
    return Called.with(arguments.toArray(String[]::new));
  }

  private Certification certificate(Path in) {
    return StoredCertificate.read(in.resolve("certificate.html")).certification();
  }

  private void assertGenuine() {
    String page = state.resolve("certificate.html").toString();
    Called verified = Called.with("verify", page, "--key", folder.resolve("key.pub") + "");
    assertThat(verified.error()).isEmpty();
    assertThat(verified.exitCode()).as(verified.output()).isZero();
    assertThat(verified.output()).contains("kept runs are present and unchanged");
  }

  private void assertPageLeadsToKeptRuns() throws IOException {
    String page = Files.readString(state.resolve("page.html"));
    assertThat(page)
        .contains(
            "<header class=\"held\">\n"
                + "<h1>Shown in simulation: writes-out at most 15 s in 80 % of trials",
            "orders are taken again soon", "0 of 8 trials missed");
    for (Path run : runs(state)) {
      assertThat(page).contains("href=\"evidence/" + run.getFileName() + "/page.html\"");
      assertThat(run.resolve("page.html")).content().contains("at most <b>15 s</b> promised");
    }
    assertThat(page).containsPattern("<code>\\S*ordeal trials \\S+ .*--count 1 --seed 5</code>");
    Called shown = Called.with("show", state.toString());
    assertThat(shown.output()).isEqualTo(state.resolve("page.html") + "\n");
    assertThat(state.resolve("page.html")).hasContent(page);
  }

  private static List<Path> runs(Path state) throws IOException {
    try (var runs = Files.list(state.resolve("evidence"))) {
      return runs.sorted().toList();
    }
  }

  @Test
  void shows_a_promise_and_writes_a_certificate_that_can_be_verified() throws IOException {
    Called called = certify("--folder", state + "", "--seed", "5");
    assertThat(called.error()).isEmpty();
    assertThat(called.exitCode()).isZero();
    assertThat(called.output())
        .contains("writes-out at most 15 s in 80 %: shown if at most 0 trials miss it, refuted if ")
        .contains(
            "so far: crash, writes-out at most 15 s: 1 of 8 trials, 0 missed, 0 inconclusive;")
        .contains("done by ", "lost writes  none in 8 trials", "split brain  none in 8 trials")
        .containsPattern("shown +crash: writes-out at most 15 s, in 80 % of trials");
    Certification certification = certificate(state);
    assertThat(certification.result()).isEqualTo(Result.SHOWN);
    assertThat(certification.trials())
        .extracting(trial -> trial.seed())
        .containsExactly(5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
    assertThat(certification.objectives().getFirst().distribution().orElseThrow().bound())
        .isEqualTo(15);
    assertThat(certification.tested().versions()).containsKeys("ordeal", "agent");

    assertGenuine();
    assertPageLeadsToKeptRuns();

    Called again = certify("--folder", state + "");
    assertThat(again.exitCode()).isZero();
    assertThat(again.output()).doesNotContain("trials left");
    assertThat(CertificationState.read(state).trials()).hasSize(TRIALS);
  }

  @Test
  void refutes_as_soon_as_the_result_stands_and_keeps_the_evidence_of_misses() throws IOException {
    writeObjective("1ms");
    Called called = certify("--folder", state + "", "--seed", "5");
    assertThat(called.error()).isEmpty();
    assertThat(called.exitCode()).isEqualTo(ExitCode.BROKEN.number());
    int played = CertificationState.read(state).trials().size();
    assertThat(played).isLessThan(TRIALS);
    assertThat(runs(state)).hasSize(played);
    assertThat(certificate(state).objectives().getFirst().result()).isEqualTo(Result.REFUTED);
    assertThat(certificate(state).inEveryTrial().getFirst().result()).isEqualTo(Result.NOT_SHOWN);
  }

  @Test
  void a_blind_instrument_shows_nothing_and_refutes_nothing() throws IOException {
    Files.writeString(
        folder.resolve("crash.yaml"),
        SCENARIO + "sensors-off: [{ sensor: commit, target: any }]\n");
    writeObjective("15s");
    Files.writeString(
        objective,
        Files.readString(objective)
            .replace(
                "leaders-at-once: { at-most: 1 }", "leaders-at-once: { at-most: 1, in: 80% }"));
    Called called = certify("--folder", state + "", "--seed", "5");
    assertThat(called.error()).isEmpty();
    assertThat(called.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    Certification certification = certificate(state);
    assertThat(certification.result()).isEqualTo(Result.NOT_SHOWN);
    assertThat(certification.trials()).hasSizeLessThan(TRIALS);
    assertThat(called.output())
        .containsPattern("split brain  not observed in (\\d) of \\1 trials \\(");
    assertThat(certification.notShown())
        .anyMatch(words -> words.startsWith("leaders-at-once") && words.contains("inconclusive; "));
  }

  @Test
  void goes_on_where_it_was_cut_off() throws IOException {
    certify("--folder", state + "", "--seed", "5", "--earlier-attempt", "a disk was full");
    Path lines = state.resolve("trials.jsonl");
    List<String> whole = Files.readAllLines(lines);
    // A killed process left half a line.
    Files.writeString(
        lines, String.join("\n", whole.subList(0, 5)) + "\n" + whole.get(5).substring(0, 80));
    Called called = certify("--folder", state + "");
    assertThat(called.error()).isEmpty();
    assertThat(called.exitCode()).isZero();
    assertThat(called.output()).contains("3 trials left").contains("so far: crash, ");
    assertThat(state.resolve("certificate.html"))
        .content()
        .contains("this is attempt 2; before it: a disk was full");
    assertThat(CertificationState.read(state).trials())
        .extracting(trial -> trial.trial().seed())
        .containsExactly(5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
  }

  /** With another key, or as a later version shows it. */
  @Test
  void a_later_version_writes_a_complete_certificate_again_but_plays_no_trial_of_it()
      throws IOException {
    certify("--folder", state + "", "--seed", "5");
    Path plan = state.resolve("certification.json");
    String written = Files.readString(plan);
    Files.writeString(plan, written.replace(OrdealVersion.text(), "0.0.9"));
    assertThat(Files.readString(plan)).isNotEqualTo(written);
    Called again = certify("--folder", state + "");
    assertThat(again.error()).isEmpty();
    assertThat(again.exitCode()).isZero();
    assertThat(again.output()).contains("Certificate: ").doesNotContain("trials left");

    Path lines = state.resolve("trials.jsonl");
    Files.writeString(lines, Files.readAllLines(lines).getFirst() + "\n");
    Called incomplete = certify("--folder", state + "");
    assertThat(incomplete.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(incomplete.error()).contains("it was started with Ordeal 0.0.9, but this is ");
  }

  @Test
  void simulated_trials_cannot_share_a_cluster() {
    Called called = certify("--folder", state + "", "--same-cluster");
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error())
        .contains("--same-cluster is not supported in simulation")
        .hasLineCount(1);
    assertThat(state).doesNotExist();
  }

  @Test
  void a_changed_file_refuses_to_go_on() throws IOException {
    certify("--folder", state + "", "--seed", "5");
    writeObjective("14s");
    Called called = certify("--folder", state + "");
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.output()).isEmpty();
    assertThat(called.error())
        .startsWith(state + ": the folder contains a different certification: ")
        .endsWith(
            "orders.yaml has changed since it was started; use another --folder to start a new"
                + " one\n")
        .hasLineCount(1);
  }

  @Test
  void shards_are_joined_to_one_certificate() throws IOException {
    List<String> merge = new ArrayList<>(List.of("merge"));
    for (int i = 1; i <= 3; i++) {
      Path shard = folder.resolve("shard-" + i);
      Called called = certify("--folder", shard + "", "--seed", "5", "--shard", i + "/3");
      assertThat(called.error()).isEmpty();
      assertThat(called.exitCode()).isZero();
      assertThat(shard.resolve("certificate.html")).doesNotExist();
      merge.add(shard.toString());
    }
    Called otherShard = certify("--folder", merge.get(1), "--seed", "5", "--shard", "2/3");
    assertThat(otherShard.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(otherShard.error())
        .contains("the folder contains shard 1/3, not 2/3")
        .hasLineCount(1);
    Called noShard = certify("--folder", merge.get(1));
    assertThat(noShard.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(noShard.error()).contains("the folder contains only shard 1/3").hasLineCount(1);
    assertThat(Path.of(merge.get(1), "certificate.html")).doesNotExist();

    Called incomplete = Called.with("merge", merge.get(1), merge.get(2));
    assertThat(incomplete.exitCode()).isEqualTo(ExitCode.INCONCLUSIVE.number());
    assertThat(incomplete.output()).contains("Trials are missing").contains("merge all shards");
    Called twice = Called.with("merge", merge.get(1), merge.get(1));
    assertThat(twice.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(twice.error()).contains("the trial of crash, seed 5 is also in").hasLineCount(1);

    Path parts = folder.resolve("parts");
    Called kept = Called.with("merge", merge.get(1), merge.get(2), "--into", parts + "");
    assertThat(kept.output())
        .contains("run them with `ordeal certify` and --folder " + parts + "\n");
    Called completed = certify("--folder", parts + "");
    assertThat(completed.exitCode()).as(completed.error()).isZero();
    assertThat(completed.output()).contains("2 trials left");

    merge.addAll(List.of("--into", state + "", "--key", folder.resolve("key.pem") + ""));
    Called joined = Called.with(merge.toArray(String[]::new));
    assertThat(joined.error()).isEmpty();
    assertThat(joined.exitCode()).isZero();
    assertThat(certificate(state).trials())
        .extracting(trial -> trial.seed())
        .containsExactlyInAnyOrder(5L, 6L, 7L, 8L, 9L, 10L, 11L, 12L);
    assertGenuine();
  }

  @Test
  void bad_input_starts_nothing() throws IOException {
    String crash = folder.resolve("crash.yaml").toString();
    assertBadInput("--promise is required", "certify", crash);
    Path untitled =
        Files.writeString(
            folder.resolve("untitled.yaml"), Files.readString(objective).replaceFirst(".*\n", ""));
    assertBadInput("`objective`", "certify", untitled + "");
    assertBadInput(
        "--promise:1:24: expected a duration",
        "certify",
        crash,
        "--promise",
        "writes-out: { at-most: 5, in: 95% }");
    assertBadInput(
        "cannot be used with an objective file", "certify", objective + "", "--confidence", "99%");
    assertBadInput("--shard requires --seed", "certify", objective + "", "--shard", "1/2");
    assertBadInput("invalid shard `5/2`", "certify", objective + "", "--shard", "5/2");
    assertBadInput(
        "Patroni cannot be simulated",
        "certify",
        objective + "",
        "--world",
        "simulated",
        "--agent",
        "patroni");
    assertThat(Files.exists(state)).isFalse();
  }

  private void assertBadInput(String error, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--folder", state + ""));
    Called called = Called.with(all.toArray(String[]::new));
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error()).contains(error).hasLineCount(1);
    assertThat(called.output()).isEmpty();
  }

  @Test
  void a_kept_run_is_judged_in_the_environment_of_its_objective() throws IOException {
    Files.writeString(folder.resolve("crash.yaml"), SCENARIO.replace("leader }", "node4 }"));
    Files.writeString(
        objective,
        Files.readString(objective).replace("in: 80%", "in: 50%")
            + "environment: { based-on: three-nodes-quorum, nodes: 4 }\n");
    Called certified = certify("--folder", state + "", "--seed", "5");
    assertThat(certified.exitCode()).as(certified.error()).isZero();

    Called judged = Called.with("judge", runs(state).getFirst().toString());
    assertThat(judged.error()).isEmpty();
    assertThat(judged.exitCode()).isZero();
  }

  @Test
  void a_shard_that_refutes_a_promise_fails() throws IOException {
    writeObjective("1ms");

    Called called = certify("--folder", state + "", "--seed", "5", "--shard", "1/2");

    assertThat(called.exitCode()).isEqualTo(ExitCode.BROKEN.number());
    assertThat(called.output()).containsPattern("refuted +crash: writes-out at most 1 ms");
  }
}
