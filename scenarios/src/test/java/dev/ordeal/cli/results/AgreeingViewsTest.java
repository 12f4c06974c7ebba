package dev.ordeal.cli.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.SigningKey;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.promises.Promises;
import dev.ordeal.safety.OutageFigures;
import dev.ordeal.safety.SafetyFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** All views of a judged run state the same verdicts and figures, with the same certainty. */
class AgreeingViewsTest {
  @TempDir static Path folder;
  private static final List<DrawnRun> RUNS = new ArrayList<>();
  private static SigningKey key;

  @BeforeAll
  static void draw() throws IOException {
    key = SigningKey.at(folder.resolve("key.pem"));
    for (int seed = 0; seed < 40; seed++) {
      RUNS.add(DrawnRun.of(seed, folder.resolve("run-" + seed)));
    }
  }

  static IntStream seeds() {
    return IntStream.range(0, RUNS.size());
  }

  private static Figure writesOut(DrawnRun run) {
    return OutageFigures.length(run.judgement().verdicts(), run.safety());
  }

  @Test
  void the_runs_have_every_outcome_and_certainty_and_a_loss_that_is_allowed() {
    assertThat(RUNS).map(run -> run.judgement().outcome()).contains(Outcome.values());
    assertThat(RUNS).map(run -> writesOut(run).certainty()).contains(Figure.Certainty.values());
    assertThat(RUNS)
        .anyMatch(run ->
            run.judgement().outcome() == Outcome.PASS
                && run.safety().lostWrites().value().orElse(0) > 0);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void views_agree(int seed) throws IOException {
    DrawnRun run = RUNS.get(seed);
    var views = new RunViews(run);
    Path allure = views.allure();
    JsonNode result = only(allure, "-result.json").orElseThrow();
    Map<String, String> texts = new TreeMap<>();
    texts.put("terminal", views.terminal());
    texts.put("trial line", views.trialLine());
    texts.put("runs", views.runs());
    texts.put("trials", views.trials());
    texts.put("compare", views.comparison());
    texts.put("soak", views.soak());
    texts.put("page", views.page());
    texts.put("trials page", views.trialsPage());
    texts.put("Allure", result.get("name").asString());
    texts.put("drill record", views.drillRecord(key));
    texts.put("certificate", views.certificate(key));

    Figure writesOut = writesOut(run);
    texts.forEach((name, text) -> assertStates(name, text, writesOut));
    assertTrend(only(allure, "-perf.json"), writesOut);
    assertOutcome(run, views, texts, result);
    for (Verdict verdict : run.judgement().verdicts()) {
      assertVerdict(verdict, views, texts, result);
    }
    assertNoHarmIsClaimed(run, texts, views.junit());
    assertFacts(run, views);
    List<String> assessment = views.assessment();
    assertThat(assessment).allSatisfy(text -> assertAssessed(text, writesOut));
    long lost = Math.round(run.safety().lostWrites().value().orElse(0));
    if (lost > 0) {
      String loss = lost + " acknowledged writes were lost";
      assertThat(texts.values()).allSatisfy(text -> assertThat(text).contains(loss));
      assertThat(assessment).allSatisfy(text -> assertThat(text).contains(loss));
      assertThat(
              Stream.concat(
                  Stream.of("terminal", "runs", "trials", "compare", "soak").map(texts::get),
                  Stream.of(assessment.getFirst())))
          .allSatisfy(text -> assertThat(text.lines().toList().getLast()).contains(loss));
    }
  }

  /** Both JSON files have the facts, with the values and the certainty of the promises. */
  private static void assertFacts(DrawnRun run, RunViews views) {
    JsonNode facts = views.json().get("safety");
    JsonNode stored = views.storedVerdict();
    assertThat(stored.get("safety")).isEqualTo(facts);
    assertThat(stored.get("outcome").asString()).isEqualTo(run.judgement().outcome().name());
    Map<String, String> names =
        Map.of(
            "writes lost", SafetyFinding.LOST_WRITES,
            "leaders at once", SafetyFinding.SPLIT_BRAIN,
            "writes out", SafetyFinding.OUTAGE);
    for (Verdict verdict : run.judgement().verdicts()) {
      for (Figure figure : verdict.figures()) {
        String name = names.get(figure.name());
        // One primary as a lower bound says nothing about split brain.
        if (name != null && figure.hasValue() && !figure.text().equals("at least 1")) {
          JsonNode fact = first(facts, "name", name);
          assertThat(fact.path("value").asDouble(Double.NaN)).as(name).isEqualTo(figure.value());
          assertThat(fact.has("at_least")).as(name).isEqualTo(figure.isLowerBound());
        }
      }
    }
  }

  /** What an inconclusive promise forbids is mentioned only as a possibility. */
  private static void assertNoHarmIsClaimed(DrawnRun run, Map<String, String> texts, String junit) {
    String all = String.join("\n", texts.values()) + junit;
    for (Verdict verdict : run.judgement().verdicts()) {
      if (verdict.outcome() == Outcome.INCONCLUSIVE) {
        assertThat(all)
            .doesNotContainPattern(
                "(?<!ruled out that )" + Pattern.quote(Promises.broken(verdict.promise())));
      }
    }
  }

  private static Optional<JsonNode> only(Path results, String ending) throws IOException {
    try (var files = Files.list(results)) {
      return files
          .filter(file -> file.toString().endsWith(ending))
          .findFirst()
          .map(JsonMapper.shared()::readTree);
    }
  }

  /** The view has the time, and marks it as a lower bound wherever it is one, and nowhere else. */
  private static void assertStates(String view, String text, Figure time) {
    if (!time.hasValue()) {
      assertThat(text)
          .as(view)
          .doesNotContainPattern("writes out \\d|\\d s without writes|could not write for \\d");
      return;
    }
    // The explanation of a verdict says in its own words what is unknown.
    String number =
        "(at least )?(?<![\\d.]|acknowledged for )"
            + Pattern.quote(String.format(Locale.ROOT, "%.3f", time.value()));
    assertThat(Pattern.compile(number).matcher(text).results().map(found -> found.group(1) != null))
        .as("%s in %s: %s", time.text(), view, text)
        .containsOnly(time.isLowerBound());
  }

  private static void assertTrend(Optional<JsonNode> trend, Figure writesOut) {
    assertThat(trend.isPresent()).isEqualTo(writesOut.hasValue());
    trend
        .map(metrics -> metrics.get(0))
        .ifPresent(metric -> {
          assertThat(metric.get("value").asDouble()).isEqualTo(writesOut.value());
          assertThat(metric.get("title").asString().startsWith("at least"))
              .isEqualTo(writesOut.isLowerBound());
        });
  }

  /** Assessments round to a tenth of a second. */
  private static void assertAssessed(String text, Figure writesOut) {
    Matcher cell =
        Pattern.compile("(?:power-loss|loses power)[ |]+(?:(at least )?([\\d.]+) s|unknown)")
            .matcher(text);
    assertThat(cell.find()).as(text).isTrue();
    assertThat(cell.group(1) != null).as(text).isEqualTo(writesOut.isLowerBound());
    assertThat(cell.group(2) != null).as(text).isEqualTo(writesOut.hasValue());
    if (writesOut.hasValue()) {
      assertThat(Double.parseDouble(cell.group(2)))
          .isBetween(
              writesOut.value() - 0.1, writesOut.value() + (writesOut.isLowerBound() ? 0 : 0.05));
    }
  }

  private static void assertOutcome(
      DrawnRun run, RunViews views, Map<String, String> texts, JsonNode allure) {
    Outcome outcome = run.judgement().outcome();
    assertThat(views.json().get("verdict").asString()).isEqualTo(outcome.text());
    assertThat(views.metrics())
        .containsPattern("ordeal_runs.*verdict=\"" + outcome.text() + "\"} 1");
    assertThat(texts.get("page")).startsWithIgnoringCase(" " + outcome.text());
    assertThat(texts.get("trial line")).startsWith(outcome.text());
    assertThat(texts.get("drill record")).contains("made by hand: " + outcome.text());
    for (String view : List.of("runs", "trials", "compare", "trials page")) {
      assertThat(texts.get(view)).contains("1 " + outcome.text());
    }
    boolean isGreen = SafetyFinding.caveats(run.safety().findings()).isEmpty();
    assertThat(allure.get("status").asString())
        .isEqualTo(
            switch (outcome) {
              case PASS -> isGreen ? "passed" : "skipped";
              case INCONCLUSIVE -> "broken";
              case FAIL -> "failed";
            });
    assertThat(views.junit().contains("<failure")).isEqualTo(outcome == Outcome.FAIL);
    assertThat(Pattern.compile("<(failure|error|skipped)").matcher(views.junit()).find())
        .isEqualTo(outcome != Outcome.PASS || !isGreen);
  }

  private static void assertVerdict(
      Verdict verdict, RunViews views, Map<String, String> texts, JsonNode allure) {
    String promise = verdict.promise();
    String outcome = verdict.outcome().text();
    assertThat(texts.get("terminal"))
        .containsPattern("\\| " + promise + " +\\|[^|]+\\| " + outcome);
    assertThat(texts.get("page")).contains(outcome + " " + promise + " " + verdict.bound());
    assertThat(texts.get("drill record"))
        .contains("%s (%s): %s".formatted(promise, verdict.bound(), outcome));
    String metrics = views.metrics();
    assertThat(metrics).contains("promise=\"%s\",verdict=\"%s\"} 1".formatted(promise, outcome));
    JsonNode json = first(views.json().get("verdicts"), "promise", promise);
    assertThat(json.get("verdict").asString()).isEqualTo(outcome);
    JsonNode step = first(allure.get("steps"), "name", promise + ": " + outcome);
    String junit = views.junit();
    for (Figure figure : verdict.figures()) {
      assertThat(
              JsonMapper.shared()
                  .treeToValue(first(json.get("figures"), "name", figure.name()), Figure.class))
          .isEqualTo(figure);
      assertThat(first(step.get("parameters"), "name", figure.label()).get("value").asString())
          .isEqualTo(figure.text());
      assertThat(junit).contains(figure.name() + ": " + figure.text());
      assertThat(
              metrics
                  .lines()
                  .filter(line ->
                      line.matches(
                          "ordeal_"
                              + figure.name().toLowerCase(Locale.ROOT).replace(' ', '_')
                              + "(_seconds|_bytes)?_sum.*promise=\""
                              + promise
                              + "\".*")))
          .as(figure.name())
          .hasSize(figure.hasValue() ? 1 : 0)
          .allMatch(line -> line.contains("certainty=\"at least\"") == figure.isLowerBound())
          .allMatch(line ->
              Math.abs(
                      Double.parseDouble(line.replaceFirst(".* ", ""))
                          - figure.value() / (figure.unit().equals("ms") ? 1e3 : 1))
                  < 1e-6);
    }
    verdict.figures().stream()
        .limit(1)
        .forEach(
            figure -> assertThat(texts.get("page")).contains(figure.label() + " " + figure.text()));
  }

  private static JsonNode first(JsonNode items, String field, String start) {
    return items
        .valueStream()
        .filter(item -> item.get(field).asString().startsWith(start))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + start + " in " + items));
  }
}
