package dev.ordeal.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.AssessmentSummary;
import dev.ordeal.assess.PlantedWeakness;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.evidence.StoredJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.ObjectNode;

/** In simulation, under the reference agent. */
class AssessCommandTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource(
      names = {
        "ASYNCHRONOUS_REPLICATION",
        "NON_STRICT_REPLICATION",
        "MISSPELT_KEY",
        "LOCAL_COMMITS",
        "NO_FAILSAFE_MODE",
        "PORT_CHECKS",
        "WRONG_PORT",
        "SESSIONS_LEFT_OPEN",
        "SLOW_HEALTH_CHECKS",
        "NO_REWIND",
        "LONG_LEASE"
      })
  @Tag("full")
  void a_planted_weakness_is_named_and_cured_without_a_change_of_the_files(PlantedWeakness planted)
      throws IOException {
    planted.writeInto(folder);
    String before =
        Files.readString(folder.resolve("patroni.yml"))
            + Files.readString(folder.resolve("haproxy.cfg"));
    var called = assess(planted.options().toArray(String[]::new));
    assertThat(result(called).weaknesses())
        .as(called.error())
        .extracting(Weakness::rule, Weakness::confirmed)
        .containsExactly(tuple(planted.rule(), true));
    assertThat(called.exitCode()).isOne();
    assertThat(
            Files.readString(folder.resolve("patroni.yml"))
                + Files.readString(folder.resolve("haproxy.cfg")))
        .isEqualTo(before);
  }

  @Test
  void a_prometheus_needs_the_labels_of_the_cluster_and_no_login_in_its_url() throws IOException {
    PlantedWeakness.writeSound(folder);

    var unfiltered = assess("--alerts=https://prometheus.example");
    var withLogin =
        assess("--alerts=https://me:made-up@prometheus.example", "--alert-labels=scope=shop");

    assertThat(unfiltered.exitCode()).isEqualTo(2);
    assertThat(unfiltered.error()).contains("--alert-labels scope=shop");
    assertThat(withLogin.exitCode()).isEqualTo(2);
    assertThat(withLogin.error()).contains("without a login").doesNotContain("made-up");
  }

  @Test
  void a_review_that_predicts_nothing_prints_no_empty_table() throws IOException {
    PlantedWeakness.writeSound(folder);
    Path rules =
        Files.writeString(folder.resolve("rules.yml"), "groups: [{ rules: [alert: Down] }]");

    var called = assess("--plan", "--only=alerts", "--alerts=" + rules);

    assertThat(called.exitCode()).as(called.error()).isZero();
    assertThat(called.output() + called.error()).doesNotContain("What the settings predict");
  }

  @Test
  void a_review_reads_the_rule_file() throws IOException {
    PlantedWeakness.writeSound(folder);
    Path rules = Files.writeString(folder.resolve("rules.yml"), "scrape_configs: []");

    var called = assess("--plan", "--alerts=" + rules);

    assertThat(called.exitCode()).isEqualTo(2);
    assertThat(called.error()).contains(rules + ":1:1: a file of Prometheus rules needs");

    Files.writeString(rules, "groups: []");
    assertThat(assess("--plan", "--alerts=" + rules).error())
        .contains("--alerts: these files have no alerting rule");
  }

  @Test
  void a_sound_configuration_meets_its_objective_and_can_be_certified() throws IOException {
    PlantedWeakness.writeSound(folder);
    var called =
        assess(
            "--rto=45s",
            "--rpo=0",
            "--without=proxy-loss",
            "--junit-xml=" + folder + "/junit.xml",
            "--markdown=" + folder + "/new/result.md");
    assertThat(called.exitCode()).as(called.error()).isZero();
    assertThat(folder.resolve("new/result.md"))
        .content()
        .startsWith("## Objective (RTO 45 s, RPO 0 s) met in 11 failures\n");
    assertThat(folder.resolve("junit.xml"))
        .content()
        .contains("power-loss", "proxy-loss", "not selected");
    var validated = Called.with("validate", assessmentFolder() + "/objective.yaml");
    assertThat(validated.exitCode()).as(validated.error()).isZero();
  }

  @Test
  void advice_that_does_not_reach_the_objective_is_not_confirmed() throws IOException {
    PlantedWeakness.write(folder);
    assertThat(result(assess("--only=power-loss", "--rto=1s")).weaknesses())
        .singleElement()
        .satisfies(weakness -> {
          assertThat(weakness.confirmed()).isFalse();
          assertThat(weakness.proof()).contains("later than the RTO even so");
        });
  }

  @Test
  void a_worst_case_beyond_the_rto_is_a_miss_although_the_run_met_it() throws IOException {
    PlantedWeakness.write(folder, "loop_wait: 2", "loop_wait: 10");
    var called = assess("--only=power-loss", "--rto=30s", "--no-proof");
    assertThat(result(called).results().getFirst().harms()).containsExactly(Harm.AT_RISK);
    assertThat(called.exitCode()).isOne();
    assertThat(called.error()).endsWith("Objective (RTO 30 s) missed in 1 of 1 failure.\n");
  }

  @Test
  void a_loss_without_an_rpo_is_named_as_unchecked() throws IOException {
    PlantedWeakness.ASYNCHRONOUS_REPLICATION.writeInto(folder);
    assertThat(assess("--only=lagging-replication", "--rto=35s", "--no-proof").error())
        .endsWith("; 50 acknowledged writes were lost, and no RPO was checked.\n");
  }

  @Test
  void a_row_that_depends_on_a_setting_which_the_copy_lacks_is_not_tested() throws IOException {
    PlantedWeakness.writeSound(
        folder, "  authentication:", "  pre_promote: /bin/fence\n  authentication:");
    var called = assess("--only=power-loss", "--rto=35s");
    assertThat(called.exitCode()).isEqualTo(3);
    assertThat(called.error()).contains("| not tested |", "depends on postgresql.pre_promote");
  }

  @Test
  void the_page_begins_with_the_figures_and_shows_the_earlier_assessments() throws IOException {
    PlantedWeakness.LONG_LEASE.writeInto(folder);
    Assessment first = result(assess("--only=power-loss", "--rto=35s", "--no-proof"));
    PlantedWeakness.writeSound(folder, "ttl: 20", "ttl: 45");
    Assessment second = result(assess("--only=power-loss", "--rto=35s", "--no-proof"));
    List<Assessment.Earlier> earlier = second.series().orElseThrow().earlier();
    assertThat(earlier)
        .singleElement()
        .satisfies(each ->
            assertThat(each.worstOutage())
                .startsWith(first.results().getFirst().outageText().orElseThrow()));
    String page =
        Files.readString(
            folder
                .resolve("runs/any")
                .resolve(earlier.getFirst().folder())
                .normalize()
                .resolve("index.html"));
    assertThat(page.substring(page.indexOf("<header"), page.indexOf("<table")))
        .contains(
            "shop, 3 nodes",
            "<dt>date",
            "longest measured outage",
            "the RTO is 35 s",
            "largest measured loss",
            "Set <code>ttl: ")
        .doesNotContain("<pre");
  }

  @Test
  void an_assessment_that_lacks_only_its_proof_says_that_it_is_unfinished() throws IOException {
    PlantedWeakness.LONG_LEASE.writeInto(folder);
    var state =
        (ObjectNode)
            StoredJson.INDENTED.readTree(
                assess("--only=power-loss", "--rto=35s", "--no-proof").output());
    Assessment stopped =
        StoredJson.INDENTED.treeToValue(state.put("finished", false), Assessment.class);
    assertThat(new AssessmentSummary(stopped).headline())
        .isEqualTo(
            "Unfinished after 1 of 1 failure, of which 1 failed; the advice is not yet tested");
  }

  @Test
  void an_unfinished_assessment_continues() throws IOException {
    PlantedWeakness.write(folder);
    Assessment whole = result(assess("--only=server-crash,switchover"));
    var state = (ObjectNode) StoredJson.INDENTED.readTree(whole.json());
    state.put("finished", false).withArrayProperty("results").remove(1);
    Files.writeString(assessmentFolder().resolve(Assessment.FILE), state.toString());
    var called = assess("--only=server-crash,switchover");
    assertThat(called.error()).contains("2/2").doesNotContain("1/2");
    assertThat(result(called).results()).hasSize(2).startsWith(whole.results().getFirst());
  }

  @Test
  void following_the_advice_against_a_targeted_failure_is_no_regression() throws IOException {
    PlantedWeakness.NON_STRICT_REPLICATION.writeInto(folder);
    String others =
        "--without=power-loss,lagging-replication,store-outage,isolated-primary,network-blip,server-crash,replica-loss,host-loss,proxy-loss,frozen-agent,full-disk";
    Called before = assess(others, "--rpo=0", "--no-proof");
    assertThat(result(before).results())
        .extracting(FailureResult::failure)
        .contains(StandardFailure.LONE_PRIMARY);
    Path baseline = Files.writeString(folder.resolve("before.json"), before.output());
    PlantedWeakness.writeSound(folder);
    assertThat(assess(others, "--rpo=0", "--no-proof", "--baseline=" + baseline).exitCode())
        .isZero();
  }

  @Test
  void with_a_baseline_only_a_regression_fails() throws IOException {
    PlantedWeakness.write(folder);
    String baseline =
        "--baseline="
            + Files.writeString(
                folder.resolve("before.json"),
                assess("--only=power-loss", "--rto=5s", "--no-proof").output());
    assertThat(assess("--only=power-loss", "--rto=5s", "--no-proof", baseline).exitCode()).isZero();
    assertThat(assess("--only=switchover", "--rto=5s", "--no-proof", baseline).exitCode())
        .isEqualTo(3);
    PlantedWeakness.LONG_LEASE.writeInto(folder);
    var slower = assess("--only=power-loss", "--rto=5s", "--no-proof", baseline);
    assertThat(slower.exitCode()).isOne();
    assertThat(slower.error()).contains("Regression in power-loss");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ttl: 20          | ttl: {{ ttl }}   | --quick     | patroni.yml:10:10: this is a template
          ttl: 20          | ttl: ${TTL}      | --quick     | patroni.yml:10:10:
          db1 198.18.0.11  | db1 198.18.7.11  | --quick     | 198.18.0.11 is not among the servers
          scope: shop      | scope: depot     | ORIGINAL    | another cluster than `depot`
          shop             | shop             | --rto=1ms   | --rto: 1ms cannot be tested
          shop             | shop             | --only=fire | there is no failure `fire`
          ttl: 20          | pause: true      | --quick     | the cluster is paused
          """)
  void invalid_input_gets_one_line_and_leaves_nothing(
      String old, String text, String argument, String message) throws IOException {
    PlantedWeakness.write(folder, old, text);
    var called =
        Called.with(
            "assess",
            "--runs=" + folder,
            folder + "/patroni.yml",
            folder + "/haproxy.cfg",
            argument.replace(
                "ORIGINAL",
                System.getProperty("ordeal.home")
                    + "/scenarios/src/test/resources/assess/patroni.yml"));
    assertThat(called.exitCode()).isEqualTo(2);
    assertThat(called.error()).hasLineCount(1).contains(message);
    assertThat(folder).isDirectoryNotContaining(Files::isDirectory);
  }

  @Test
  void the_page_names_the_patch_and_has_none_of_its_passwords() throws Exception {
    PlantedWeakness.write(
        folder, "    synchronous_mode: quorum\n", "", "use_pg_rewind: true", "use_slots: true");
    assess("--only=lagging-replication", "--rpo=0", "--no-proof");
    assertThat(assessmentFolder().resolve("advice.patch"))
        .content()
        .contains("+    synchronous_mode: quorum", "+      use_pg_rewind: true")
        .doesNotContain("made-up");
    for (String shared : List.of("index.html", "assessment.md")) {
      assertThat(assessmentFolder().resolve(shared))
          .content()
          .contains("advice.patch", "synchronous_mode: quorum")
          .doesNotContain("made-up");
    }
  }

  @Test
  void a_scenario_with_the_advice_runs_again_after_the_assessment() throws Exception {
    PlantedWeakness.write(folder, "    failsafe_mode: true\n", "");
    Assessment found = result(assess("--only=store-outage,proxy-loss"));
    assertThat(found.advised()).as("although a second proxy cannot be simulated").isNotEmpty();
    Called again =
        Called.with(
            "run",
            assessmentFolder().resolve("advised/store-outage.yaml").toString(),
            "--world=simulated",
            "--runs=" + folder.resolve("again"));
    assertThat(again.error()).isEmpty();
    assertThat(again.exitCode()).isZero();
  }

  private Path assessmentFolder() throws IOException {
    try (var all = Files.list(folder.resolve("runs"))) {
      return all.findFirst().orElseThrow();
    }
  }

  private Called assess(String... options) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("shop.yaml"),
            "agent: { kind: reference, configuration-file: patroni.yml }\n"
                + "proxy: { configuration-file: haproxy.cfg }\n");
    return Called.with(
        Stream.concat(
                Stream.of(
                    "assess",
                    file.toString(),
                    "--world=simulated",
                    "--seed=1",
                    "--json",
                    "--runs=" + folder.resolve("runs")),
                Stream.of(options))
            .toArray(String[]::new));
  }

  static Assessment result(Called called) {
    assertThat(called.output()).as(called.error()).isNotBlank();
    return StoredJson.INDENTED.readValue(called.output(), Assessment.class);
  }
}
