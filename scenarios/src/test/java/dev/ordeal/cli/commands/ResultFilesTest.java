package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.ordeal.cli.Called;
import dev.ordeal.cli.results.TrialResults;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.terminal.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The results for other programs, by real calls in simulation. */
class ResultFilesTest {
  private static final String TITLE = "<b>\"no\" & \\u001b ]]></b>";

  @TempDir Path folder;
  private Path scenario;

  @BeforeEach
  void write_a_scenario() throws IOException {
    scenario =
        Files.writeString(
            folder.resolve("two writers.yaml"),
            """
            scenario: '%s'
            environment: three-nodes
            workload: { writes: 50/s }
            steps:
              - promote-server: any-replica
              - wait: 2s
            promises:
              leaders-at-once: { at-most: 1 }
              writes-out: { at-most: 5s }
            expected:
              reference:
                breaks: leaders-at-once
                because: It is a canary.
            """
                .formatted(TITLE));
  }

  private Called call(String verb, Path file, String... more) {
    List<String> words = new ArrayList<>(List.of(verb, file.toString()));
    if (!verb.equals("judge")) {
      words.addAll(List.of("--world", "simulated", "--seed", "1"));
      words.addAll(List.of("--runs", folder.resolve("runs").toString()));
    }
    words.addAll(List.of("--junit-xml", folder.resolve("new/junit.xml").toString()));
    words.addAll(List.of("--metrics", folder.resolve("ordeal.prom").toString()));
    words.addAll(List.of(more));
    return Called.with(words.toArray(String[]::new));
  }

  private Path onlyRun() throws IOException {
    return only(folder.resolve("runs"));
  }

  /** What is in {@code parent}, apart from {@code others}. */
  private static Path only(Path parent, String... others) throws IOException {
    try (var found = Files.list(parent)) {
      return found
          .filter(each -> !List.of(others).contains(each.getFileName().toString()))
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  void a_run_and_its_judgement_give_the_same_results() throws IOException {
    var run = call("run", scenario, "--json");
    assertThat(run.exitCode()).isEqualTo(ExitCode.BROKEN.number());
    assertFits(run.output(), SchemaCommand.Kind.RUN);
    JsonNode json = JsonMapper.shared().readTree(run.output());
    assertThat(json.get("title").asString()).isEqualTo(TITLE);
    assertThat(json.get("verdict").asString()).isEqualTo("broken");
    assertThat(json.get("repeat").asString()).contains("'").contains("--seed 1");
    String xml = Files.readString(folder.resolve("new/junit.xml"));
    String metrics = Files.readString(folder.resolve("ordeal.prom"));
    assertThat(xml).contains("<skipped message=\"broken as expected").doesNotContain("<failure");
    assertThat(metrics).contains("ordeal_writes_out_seconds{scenario=\"two writers\"");

    Files.delete(folder.resolve("ordeal.prom"));
    var judged = call("judge", onlyRun(), "--json");
    assertThat(JsonMapper.shared().readTree(judged.output())).isEqualTo(json);
    assertThat(folder.resolve("new/junit.xml")).hasContent(xml);
    assertThat(folder.resolve("ordeal.prom")).hasContent(metrics);
    try (var files = Files.list(folder)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .as("no draft is left")
          .containsExactlyInAnyOrder("two writers.yaml", "runs", "new", "ordeal.prom");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"trials", "compare"})
  void trials_leave_results_that_judge_reads(String verb) throws IOException {
    var played = call(verb, scenario, "--count", "2", "--json");
    assertThat(played.exitCode()).isEqualTo(ExitCode.BROKEN.number());
    assertFits(played.output(), SchemaCommand.Kind.TRIALS);
    assertThat(played.error()).as("the tables").contains("two writers under reference:");
    Path runs = onlyRun();
    assertThat(runs.resolve(TrialResults.FILE)).hasContent(played.output());
    String xml = Files.readString(folder.resolve("new/junit.xml"));
    assertThat(xml).contains("name=\"leaders-at-once, trial 2\"");
    String metrics = Files.readString(folder.resolve("ordeal.prom"));

    var judged = call("judge", runs);
    assertThat(judged.exitCode()).as(judged.error()).isEqualTo(ExitCode.BROKEN.number());
    assertThat(judged.output()).contains("two writers under reference:", "2 broken");
    assertThat(folder.resolve("ordeal.prom")).hasContent(metrics);
    var again = call("judge", runs, "--json");
    assertFits(again.output(), SchemaCommand.Kind.TRIALS);
    JsonNode trials = JsonMapper.shared().readTree(again.output()).get("trials");
    assertThat(trials).hasSize(2);
    Path trial = runs.resolve(trials.get(0).get("folder").asString());
    JsonNode one = JsonMapper.shared().readTree(call("judge", trial, "--json").output());
    assertThat(one.get("repeat")).isEqualTo(trials.get(0).get("repeat"));
  }

  @Test
  void judge_adds_up_several_calls_of_trials() throws IOException {
    Path first = playedInto("first", 2);
    Path second = playedInto("second", 1);

    Called both = Called.with("judge", first.toString(), second.toString());
    assertThat(both.exitCode()).as(both.error()).isEqualTo(ExitCode.BROKEN.number());
    assertThat(both.output()).containsOnlyOnce("two writers under reference:").contains("3 broken");

    String json = Called.with("judge", first.toString(), second.toString(), "--json").output();
    assertThat(JsonMapper.shared().readTree(json).get("trials"))
        .extracting(trial -> Path.of(trial.get("folder").asString()))
        .hasSize(3)
        .doesNotHaveDuplicates()
        .allMatch(Files::isDirectory);

    Path run = only(second, TrialResults.FILE, RunFolder.PAGE);
    Called mixed = Called.with("judge", first.toString(), run.toString());
    assertThat(mixed.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(mixed.error()).startsWith(run + ":1:1: not a folder of `trials`").hasLineCount(1);
  }

  private Path playedInto(String name, int count) throws IOException {
    Path runs = folder.resolve(name);
    Called.with(
        "trials",
        scenario.toString(),
        "--world",
        "simulated",
        "--count",
        String.valueOf(count),
        "--runs",
        runs.toString());
    return only(runs);
  }

  @Test
  void damaged_results_and_changed_trials_are_refused() throws IOException {
    call("trials", scenario, "--count", "1");
    Path runs = onlyRun();
    String results = Files.readString(runs.resolve(TrialResults.FILE));
    Files.writeString(
        runs.resolve(TrialResults.FILE), results.replace("\"seed\" : 1", "\"seed\" : x"));
    var damaged = Called.with("judge", runs.toString());
    assertThat(damaged.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(damaged.error()).startsWith(runs.resolve(TrialResults.FILE) + ":").hasLineCount(1);

    Files.writeString(runs.resolve(TrialResults.FILE), results);
    String run = JsonMapper.shared().readTree(results).at("/trials/0/folder").asString();
    Path copy = runs.resolve(run).resolve("two writers.yaml");
    Files.writeString(copy, Files.readString(copy).replace("5s", "50s"));
    var changed = Called.with("judge", runs.toString());
    assertThat(changed.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(changed.error()).startsWith(copy + ":1:1: the file was changed after the run");
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "trials", "compare"})
  void a_file_that_cannot_be_written_is_reported_before_the_run(String verb) throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");
    var called =
        Called.with(
            verb,
            scenario.toString(),
            "--runs",
            folder.resolve("runs").toString(),
            "--junit-xml",
            folder.toString(),
            "--metrics",
            file + "/x.prom");
    assertThat(called.exitCode()).isEqualTo(ExitCode.BAD_INPUT.number());
    assertThat(called.error().lines())
        .containsExactly(
            "--junit-xml: " + folder + " is a folder; expected a file",
            "--metrics: " + file + " is a file; expected a folder");
    assertThat(folder.resolve("runs")).doesNotExist();
  }

  /** Besides the schema's own rules, every field has to be described. */
  private static void assertFits(String json, SchemaCommand.Kind kind) {
    String strict =
        SchemaCommand.text(kind)
            .replace("\"properties\": {", "\"additionalProperties\": false, \"properties\": {");
    assertThat(
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(strict, InputFormat.JSON)
                .validate(json, InputFormat.JSON))
        .isEmpty();
  }
}
