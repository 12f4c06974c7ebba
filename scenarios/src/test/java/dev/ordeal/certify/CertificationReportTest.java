package dev.ordeal.certify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.Certification.Result;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.safety.Found;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plan is that of the stored sample: writes-out at most 600 ms in 90 % of 29 trials. */
class CertificationReportTest {
  private static final String PROMISE = "writes-out";

  private final List<StoredTrial> trials = new ArrayList<>();
  private Path sample;
  private CertificationPlan plan;

  @BeforeEach
  void readPlan() throws URISyntaxException {
    sample =
        Path.of(Objects.requireNonNull(getClass().getResource("/formats/certification-1")).toURI());
    plan = CertificationState.read(sample).plan();
  }

  private void run(int count, Outcome outcome, double seconds) {
    for (int i = 0; i < count; i++) {
      var found = new TreeMap<String, Found>();
      found.put(PROMISE, new Found(outcome, OptionalDouble.of(seconds)));
      var figures = new TreeMap<String, List<Figure>>();
      figures.put(PROMISE, List.of(new Figure("writes out", seconds, "s")));
      trials.add(
          new StoredTrial(
              new TrialRecord(
                  plan.scenarios().getFirst(),
                  plan.firstSeed() + trials.size(),
                  0,
                  outcome,
                  true,
                  found,
                  "",
                  Optional.empty(),
                  Optional.empty()),
              figures,
              plan.started(),
              10,
              false,
              Optional.empty()));
    }
  }

  private Certification report() {
    return CertificationReport.of(
        new CertificationState.Content(plan, trials), Path.of(""), Optional.empty());
  }

  @Test
  void a_shown_promise_comes_with_its_distribution() {
    run(28, Outcome.PASS, 0.5);
    run(1, Outcome.PASS, 0.59);
    Certification.Objective objective = report().objectives().getFirst();
    assertThat(objective.result()).isEqualTo(Result.SHOWN);
    assertThat(objective.distribution().orElseThrow().bound()).isEqualTo(0.6);
    assertThat(objective.distribution().orElseThrow().greatest()).isEqualTo(0.59);
    assertThat(report().notShown()).hasSize(2);
  }

  @Test
  void a_refuted_promise_is_not_among_those_not_shown() {
    run(7, Outcome.FAIL, 2);
    assertThat(report().result()).isEqualTo(Result.REFUTED);
    assertThat(report().notShown()).hasSize(2);
  }

  @Test
  void what_was_not_shown_has_its_reason() {
    run(26, Outcome.PASS, 0.5);
    run(1, Outcome.FAIL, 2);
    run(2, Outcome.INCONCLUSIVE, 0.1);
    Certification report = report();
    assertThat(report.result()).isEqualTo(Result.NOT_SHOWN);
    assertThat(report.notShown().getFirst())
        .isEqualTo(
            "writes-out at most 600 ms in server-crashes: 1 of 29 trials missed it and 2 were"
                + " inconclusive; at most 0 were allowed in total.");
    assertThat(report.objectives().getFirst().distribution().orElseThrow().greatest())
        .as("inconclusive trials have no part in it")
        .isEqualTo(2);
  }

  /** The trials of older releases, as in the sample, each had a new one. */
  @Test
  void a_cluster_that_served_all_trials_is_named(@TempDir Path folder) throws IOException {
    run(29, Outcome.PASS, 0.5);
    assertThat(report().notShown()).noneMatch(words -> words.startsWith("A newly created cluster"));
    Files.writeString(
        folder.resolve("certification.json"),
        Files.readString(sample.resolve("certification.json"))
            .replaceFirst("\\{", "{ \"sameCluster\" : true,"));
    plan = CertificationState.read(folder).plan();
    assertThat(report().notShown())
        .contains(
            "A newly created cluster: up to 20 trials reused the same cluster, each starting when"
                + " it was steady again.");
  }

  @ParameterizedTest
  @CsvSource({
    "{ at-most: 30s }, s, 30",
    "{ at-most: 250ms }, s, 0.25",
    "{ within: 1m }, s, 60",
    "{ at-most: 0 }, 1, 0",
    "{ at-least: 99.5% }, %, 99.5"
  })
  void bounds_are_compared_in_the_unit_of_the_figure(String terms, String unit, double bound) {
    assertThat(FigureBounds.first(terms, unit)).contains(bound);
  }

  @Test
  void trials_that_depend_on_each_other_show_nothing() {
    for (int i = 0; i < 29; i++) {
      run(1, Outcome.PASS, 0.1 + i * 0.01);
    }

    assertThat(report().result()).isEqualTo(Result.NOT_SHOWN);
    assertThat(report().notShown().getFirst()).endsWith("the trials were not independent.");
  }
}
