package dev.ordeal.allure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Check;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.WritesOut;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.EvidenceBuilder;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.pages.PowerLoss;
import dev.ordeal.safety.RunSafety;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class AllureWriterTest {
  private static final long START = Instant.parse("2026-03-04T05:06:07Z").toEpochMilli();
  private static final String REPEAT = "./ordeal run 'it <b>.yaml' --seed 7";
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final List<Check> PROMISES = List.of(new WritesOut(Duration.ofSeconds(5)));
  private static final Verdict HELD =
      new Verdict(
          "writes-out",
          "at most 30 s",
          Outcome.PASS,
          "Writes were out for 3.402 s.",
          List.of(),
          List.of(new Figure("writes out", 3.402, "s"), new Figure("detection", 2, "s")));

  @TempDir Path folder;
  private Path run;
  private Path results;

  @BeforeEach
  void a_run_folder() throws IOException {
    run = folder.resolve("run-1");
    results = folder.resolve("results");
    Files.createDirectories(run.resolve("logs/node1"));
    Files.writeString(run.resolve("run.json"), "{}");
    Files.setLastModifiedTime(run.resolve("run.json"), FileTime.fromMillis(START));
    Files.writeString(
        run.resolve("made-by-hand.yaml"), "scenario: made by hand\nabout: A <b>node</b> dies.\n");
    Files.createDirectories(run.resolve("environments"));
    Files.writeString(run.resolve("environments/three-nodes.yaml"), "nodes: 3\n");
    Files.writeString(run.resolve("events.jsonl"), "{\"event\":\"Note\"}\n");
    Files.writeString(run.resolve("logs/etcd1.log"), "elected");
    Files.writeString(run.resolve("logs/node1/agent.log"), "promoted");
  }

  private static Verdict verdict(String promise, Outcome outcome) {
    return new Verdict(promise, "none", outcome, "Because.", List.of(), List.of());
  }

  private JsonNode written(Evidence evidence, Expected expected, Verdict... verdicts)
      throws IOException {
    AllureWriter.write(
        run, evidence, PROMISES, List.of(verdicts), expected, REPEAT, results, RunSafety.UNKNOWN);
    try (var files = Files.list(results)) {
      List<Path> found = files.filter(f -> f.toString().endsWith("-result.json")).toList();
      assertThat(found).hasSize(1);
      return JSON.readTree(Files.readString(found.getFirst()));
    }
  }

  private static List<String> names(JsonNode items) {
    List<String> names = new ArrayList<>();
    items.forEach(item -> names.add(item.get("name").asString()));
    return names;
  }

  private static JsonNode named(JsonNode items, String name) {
    for (JsonNode item : items) {
      if (item.get("name").asString().equals(name)) {
        return item;
      }
    }
    throw new AssertionError("no " + name + " in " + names(items));
  }

  private String attached(JsonNode result, String name) throws IOException {
    String source = named(result.get("attachments"), name).get("source").asString();
    return Files.readString(results.resolve(source));
  }

  @Test
  void steps_have_the_times_of_the_evidence_and_their_fault_marks() throws IOException {
    JsonNode result = written(PowerLoss.run().build(), Expected.HOLDS, HELD);
    JsonNode steps = result.get("steps");
    assertThat(names(steps))
        .containsExactly(
            "power-off: leader",
            "expect: { leader: another-node }",
            "stop node3/agent: requested",
            "stop node3/agent: failed",
            "power-off node1: healed",
            "writes-out: held");
    assertThat(names(steps.get(0).get("steps")))
        .containsExactly(
            "power-off node1: requested",
            "power-off node1: applied",
            "power-off node1: took effect");
    assertThat(steps.get(1).get("start").asLong()).isEqualTo(START + 10_001);
    assertThat(steps.get(1).get("stop").asLong()).isEqualTo(START + 12_520);
    assertThat(result.get("start").asLong()).isEqualTo(START);
    assertThat(result.get("stop").asLong()).isEqualTo(START + 25_000);
  }

  @Test
  void a_verdict_is_a_step_with_its_words_and_figures() throws IOException {
    JsonNode result = written(PowerLoss.run().build(), Expected.HOLDS, HELD);
    JsonNode step = named(result.get("steps"), "writes-out: held");
    JsonNode parameters = step.get("parameters");
    assertThat(named(parameters, "explanation").get("value").asString()).contains("3.402 s");
    assertThat(named(parameters, "detection").get("value").asString()).isEqualTo("2 s");
    assertThat(named(result.get("parameters"), "writes out").get("value").asString())
        .isEqualTo("3.402 s");
    assertThat(named(result.get("parameters"), "seed").get("excluded").asBoolean()).isTrue();
  }

  @Test
  void picture_table_evidence_and_logs_are_attached() throws IOException {
    JsonNode result = written(PowerLoss.run().build(), Expected.HOLDS, HELD);
    assertThat(names(result.get("attachments")))
        .containsExactly(
            "timeline",
            "verdicts",
            "repeat",
            "made-by-hand.yaml",
            "environments/three-nodes.yaml",
            "run.json",
            "events.jsonl",
            "logs/etcd1.log",
            "logs/node1/agent.log");
    assertThat(attached(result, "timeline"))
        .contains("<svg", "power-off node1", ">promised outage limit<");
    assertThat(attached(result, "verdicts"))
        .contains(
            "overall: held",
            "writes out 3.402 s",
            "were not acknowledged. Latency of the others: median");
    assertThat(attached(result, "logs/node1/agent.log")).isEqualTo("promoted");
    assertThat(attached(result, "repeat")).isEqualTo(REPEAT + "\n");
  }

  @Test
  void the_worst_promise_comes_first() throws IOException {
    JsonNode result =
        written(
            PowerLoss.run().build(),
            Expected.HOLDS,
            verdict("story", Outcome.FAIL),
            verdict("leaders-at-once", Outcome.FAIL));
    assertThat(result.get("name").asString())
        .isEqualTo("broken (leaders-at-once, story): made by hand");
    assertThat(result.at("/statusDetails/message").asString()).startsWith("leaders-at-once: ");
    assertThat(result.get("description").asString())
        .contains("split brain: unknown\n\nleaders-at-once: ");
  }

  @Test
  void the_page_is_attached_where_something_did_not_hold() throws IOException {
    Files.writeString(run.resolve("page.html"), "<h1>Broken</h1>");
    Verdict broken = verdict("leaders-at-once", Outcome.FAIL);
    JsonNode result = written(PowerLoss.run().build(), Expected.HOLDS, HELD, broken);
    assertThat(names(result.get("attachments"))).startsWith("page.html", "timeline");
    assertThat(attached(result, "page.html")).isEqualTo("<h1>Broken</h1>");
    JsonNode held = written(PowerLoss.run().build(), Expected.HOLDS, HELD);
    assertThat(names(held.get("attachments"))).startsWith("timeline");
  }

  @Test
  void large_evidence_is_compressed_completely() throws IOException {
    String text = "0123456789abcde\n".repeat(70_000);
    Files.writeString(run.resolve("events.jsonl"), text);
    JsonNode result = written(PowerLoss.run().build(), Expected.HOLDS, HELD);
    JsonNode compressed = named(result.get("attachments"), "events.jsonl.gz");
    Path source = results.resolve(compressed.get("source").asString());
    try (var in = new GZIPInputStream(Files.newInputStream(source))) {
      assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo(text);
    }
  }

  @Test
  void the_status_shows_whether_all_outcomes_were_expected() throws IOException {
    Evidence evidence = PowerLoss.run().build();
    Verdict brokenPromise = verdict("leaders-at-once", Outcome.FAIL);
    Verdict inconclusive = verdict("reads-balanced", Outcome.INCONCLUSIVE);
    Expected both = new Expected(List.of("leaders-at-once"), List.of(), List.of(), "no watchdog");
    assertThat(status(written(evidence, Expected.HOLDS, HELD))).isEqualTo("passed");
    assertThat(status(written(evidence, Expected.HOLDS, HELD, brokenPromise))).isEqualTo("failed");
    assertThat(status(written(evidence, both, HELD, brokenPromise))).isEqualTo("skipped");
    assertThat(status(written(evidence, Expected.HOLDS, HELD, inconclusive))).isEqualTo("broken");
    assertThat(status(written(evidence, Expected.HOLDS, brokenPromise, inconclusive)))
        .isEqualTo("failed");
    Verdict held = verdict("leaders-at-once", Outcome.PASS);
    assertThat(status(written(evidence, both, held))).isEqualTo("failed");
    assertThat(status(written(evidence, Expected.HOLDS))).isEqualTo("broken");
  }

  @Test
  void an_expected_break_shows_in_name_tag_status_and_category() throws IOException {
    Verdict brokenPromise = verdict("leaders-at-once", Outcome.FAIL);
    Expected expected =
        new Expected(List.of("leaders-at-once"), List.of(), List.of(), "no <watchdog> *here*");
    JsonNode result = written(PowerLoss.run().build(), expected, HELD, brokenPromise);
    assertThat(result.get("name").asString())
        .isEqualTo("broken as expected (leaders-at-once), writes out 3.402 s: made by hand");
    assertThat(tags(result)).containsExactly("simulated", "broken as expected");
    assertThat(status(result)).isEqualTo("skipped");
    assertThat(category(result)).isEqualTo("broken as expected");
    assertThat(status(named(result.get("steps"), "leaders-at-once: broken, as expected")))
        .isEqualTo("skipped");
    assertThat(result.get("descriptionHtml").asString())
        .as("users' text stays text")
        .contains(
            "unknown</p>\n<p>leaders-at-once: broken, as expected. Promised: none. Because.</p>")
        .contains(
            "<p>writes-out: held. Promised: at most 30 s. Writes were out for 3.402 s.</p>",
            "<p>Expected because: no &lt;watchdog&gt; *here*</p>",
            "<p>About the scenario: A &lt;b&gt;node&lt;/b&gt; dies.</p>")
        .endsWith("<p>Repeat: ./ordeal run 'it &lt;b&gt;.yaml' --seed 7</p>");
    JsonNode held = written(PowerLoss.run().build(), Expected.HOLDS, HELD);
    assertThat(held.get("name").asString()).isEqualTo("held, writes out 3.402 s: made by hand");
    assertThat(tags(held)).containsExactly("simulated");
    assertThat(held.get("historyId")).isEqualTo(result.get("historyId"));
  }

  @Test
  void an_expected_inconclusive_verdict_is_skipped() throws IOException {
    Verdict inconclusive = verdict("reads-balanced", Outcome.INCONCLUSIVE);
    Expected expected =
        new Expected(List.of(), List.of(), List.of("reads-balanced"), "sensors are off");
    JsonNode result = written(PowerLoss.run().build(), expected, HELD, inconclusive);
    assertThat(result.get("name").asString())
        .isEqualTo("inconclusive as expected (reads-balanced), writes out 3.402 s: made by hand");
    assertThat(status(result)).isEqualTo("skipped");
    assertThat(category(result)).isEqualTo("inconclusive as expected");
  }

  @Test
  void an_unexpected_break_is_not_hidden_by_an_expected_one() throws IOException {
    Expected expected = new Expected(List.of("leaders-at-once"), List.of(), List.of(), "so it is");
    JsonNode result =
        written(
            PowerLoss.run().build(),
            expected,
            verdict("leaders-at-once", Outcome.FAIL),
            verdict("acknowledged-writes-lost", Outcome.FAIL));
    assertThat(status(result)).isEqualTo("failed");
    assertThat(result.get("name").asString())
        .isEqualTo("broken (leaders-at-once, acknowledged-writes-lost): made by hand");
    assertThat(category(result)).isEqualTo("lost write");
    JsonNode aborted =
        written(new EvidenceBuilder().build(), expected, verdict("leaders-at-once", Outcome.FAIL));
    assertThat(status(aborted)).isEqualTo("broken");
    assertThat(aborted.get("name").asString()).isEqualTo("aborted: made by hand");
  }

  @Test
  void escape_sequences_are_shown_as_text() throws IOException {
    var verdict =
        new Verdict(
            "story",
            "settled",
            Outcome.FAIL,
            "It said \u001b[31mno\u001b[0m.",
            List.of(),
            List.of());
    JsonNode result = written(PowerLoss.run().build(), Expected.HOLDS, verdict);
    assertThat(result.get("statusDetails").get("message").asString())
        .endsWith("It said \\x1b[31mno\\x1b[0m.");
    assertThat(result.toString()).doesNotContain("\\u001b", "\\u001B");
  }

  private static List<String> tags(JsonNode result) {
    return result
        .get("labels")
        .valueStream()
        .filter(label -> label.get("name").asString().equals("tag"))
        .map(label -> label.get("value").asString())
        .toList();
  }

  @Test
  void a_run_without_an_end_is_broken_and_says_so() throws IOException {
    JsonNode result = written(new EvidenceBuilder().build(), Expected.HOLDS, HELD);
    assertThat(status(result)).isEqualTo("broken");
    assertThat(category(result)).isEqualTo("harness");
  }

  @Test
  void unexpected_outcomes_get_their_categories() throws IOException {
    Evidence evidence = PowerLoss.run().build();
    assertThat(categoryOf(evidence, "leaders-at-once", Outcome.FAIL)).isEqualTo("split-brain");
    assertThat(categoryOf(evidence, "acknowledged-writes-lost", Outcome.FAIL))
        .isEqualTo("lost write");
    assertThat(categoryOf(evidence, "writes-out", Outcome.FAIL)).isEqualTo("late");
    assertThat(categoryOf(evidence, "reads-misrouted", Outcome.FAIL)).isEqualTo("misrouted");
    assertThat(categoryOf(evidence, "writes-out", Outcome.INCONCLUSIVE)).isEqualTo("inconclusive");
    Expected broken = new Expected(List.of("writes-out"), List.of(), List.of(), "it is slow");
    assertThat(category(written(evidence, broken, HELD))).isEqualTo("held unexpectedly");
  }

  @Test
  void the_incident_is_linked_and_the_history_belongs_to_the_scenario_file_and_seed()
      throws IOException {
    JsonNode first = written(PowerLoss.run().run(r -> with(r, 7)).build(), Expected.HOLDS, HELD);
    assertThat(first.get("links").get(0).get("url").asString())
        .isEqualTo("https://example.org/incident");
    assertThat(first.get("fullName").asString())
        .isEqualTo(
            "simulated/patroni (loop_wait 10 s, retry_timeout 10 s, ttl 30"
                + " s)/three-nodes/made-by-hand.yaml seed 7");
    JsonNode again = written(PowerLoss.run().run(r -> with(r, 7)).build(), Expected.HOLDS, HELD);
    try (var files = Files.list(results)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    JsonNode trial = written(PowerLoss.run().run(r -> with(r, 8)).build(), Expected.HOLDS, HELD);
    for (String id : List.of("historyId", "testCaseId", "fullName")) {
      assertThat(again.get(id)).isEqualTo(first.get(id));
      assertThat(trial.get(id)).as("another trial is no retry").isNotEqualTo(first.get(id));
    }
  }

  @Test
  void files_about_the_whole_folder_are_written_once() throws IOException {
    written(PowerLoss.run().build(), Expected.HOLDS, HELD);
    Files.writeString(results.resolve("allurerc.json"), "{}\n");
    written(PowerLoss.run().build(), Expected.HOLDS, HELD);
    assertThat(results.resolve("allurerc.json")).hasContent("{}");
    assertThat(results.resolve("categories.json")).isNotEmptyFile();
  }

  @Test
  void allure_3_gets_the_categories_and_the_outage_as_a_trend() throws IOException {
    JsonNode result = written(PowerLoss.run().build(), Expected.HOLDS, HELD);
    JsonNode configuration = JSON.readTree(Files.readString(results.resolve("allurerc.json")));
    assertThat(configuration.get("categories"))
        .isEqualTo(JSON.readTree(Files.readString(results.resolve("categories.json"))));
    String id = result.get("uuid").asString();
    JsonNode metric = JSON.readTree(Files.readString(results.resolve(id + "-perf.json"))).get(0);
    assertThat(metric.get("key").asString())
        .isEqualTo(
            "writes-out/simulated/patroni (loop_wait 10 s, retry_timeout 10 s, ttl 30"
                + " s)/three-nodes/made-by-hand");
    assertThat(metric.get("value").asDouble()).isEqualTo(3.402);
    assertThat(metric.get("stop").asLong()).isEqualTo(START + 25_000);
  }

  @Test
  void a_result_of_a_build_names_it() {
    assertThat(
            ReportConfiguration.executor(
                Map.of(
                    "GITLAB_CI",
                    "true",
                    "CI_PIPELINE_IID",
                    "12",
                    "CI_PROJECT_PATH",
                    "group/project",
                    "CI_PIPELINE_URL",
                    "https://example.org/12")))
        .hasValueSatisfying(text ->
            assertThat(JSON.readTree(text))
                .isEqualTo(
                    JSON.readTree(
                        """
                        {"name": "GitLab CI", "type": "gitlab", "buildOrder": 12,
                         "buildName": "group/project #12", "buildUrl": "https://example.org/12"}
                        """)));
    assertThat(ReportConfiguration.executor(Map.of("PATH", "/bin"))).isEmpty();
  }

  private static RunDescription with(RunDescription run, long seed) {
    return new RunDescription(
        run.schema(),
        run.scenario(),
        run.scenarioFile(),
        run.scenarioSha256(),
        "https://example.org/incident",
        run.environment(),
        run.agent(),
        run.world(),
        seed,
        run.startedAt(),
        run.nodes(),
        run.storeMembers(),
        run.proxies(),
        run.synchronousStandbys(),
        run.balance(),
        run.agentTiming(),
        run.versions(),
        run.machine(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static String status(JsonNode result) {
    return result.get("status").asString();
  }

  private String categoryOf(Evidence evidence, String promise, Outcome outcome) throws IOException {
    return category(written(evidence, Expected.HOLDS, verdict(promise, outcome)));
  }

  /** The first matching category of the written file, as Allure selects it. */
  private String category(JsonNode result) throws IOException {
    String message = result.get("statusDetails").get("message").asString();
    for (JsonNode category : JSON.readTree(Files.readString(results.resolve("categories.json")))) {
      boolean fits =
          category.get("matchedStatuses").get(0).asString().equals(status(result))
              && Pattern.matches(category.get("messageRegex").asString(), message);
      if (fits) {
        return category.get("name").asString();
      }
    }
    return "none";
  }

  @Test
  void simulated_runs_have_their_own_group_and_no_run_describes_the_others() throws IOException {
    JsonNode result = written(PowerLoss.run().build(), Expected.HOLDS, HELD);

    assertThat(result.get("labels").valueStream())
        .filteredOn(label -> label.get("name").asString().equals("parentSuite"))
        .map(label -> label.get("value").asString())
        .containsExactly("Simulated: patroni (loop_wait 10 s, retry_timeout 10 s, ttl 30 s)");
    assertThat(results.resolve("environment.properties")).doesNotExist();
  }

  private List<JsonNode> files(String ending) throws IOException {
    try (var files = Files.list(results)) {
      return files.filter(file -> file.toString().endsWith(ending)).map(JSON::readTree).toList();
    }
  }

  private void write(String folderName, EvidenceBuilder evidence, Verdict verdict) {
    AllureWriter.write(
        folder.resolve(folderName),
        evidence.build(),
        PROMISES,
        List.of(verdict),
        Expected.HOLDS,
        REPEAT,
        results,
        RunSafety.UNKNOWN);
  }

  @Test
  void no_run_is_the_retry_of_another_and_other_settings_have_another_trend() throws IOException {
    var timing = new TreeMap<>(Map.of("ttl", 5.0));
    write("a/run", PowerLoss.run(), HELD);
    write("b/run", PowerLoss.run(), HELD);
    write("b/run", PowerLoss.run(), HELD);
    write("c/run", PowerLoss.run().run(each -> each.withSettings(timing, Optional.empty())), HELD);
    write(
        "d/run",
        PowerLoss.run()
            .run(each ->
                JSON.treeToValue(
                    JSON.<ObjectNode>valueToTree(each).put("store", "consul"),
                    RunDescription.class)),
        HELD);
    for (String identity : List.of("historyId", "testCaseId", "fullName")) {
      assertThat(files("-result.json"))
          .map(result -> result.get(identity).asString())
          .hasSize(4)
          .doesNotHaveDuplicates();
    }
    assertThat(
            files("-perf.json").stream()
                .map(trend -> trend.get(0).get("key").asString())
                .distinct())
        .hasSize(3);
  }

  @Test
  void a_file_too_large_for_a_report_is_named_instead() throws IOException {
    try (var events = new RandomAccessFile(run.resolve("events.jsonl").toFile(), "rw")) {
      events.setLength(65 << 20);
    }
    JsonNode result = written(PowerLoss.run().build(), Expected.HOLDS, HELD);
    assertThat(attached(result, "events.jsonl (not attached)")).contains("65 MiB", run.toString());
  }
}
