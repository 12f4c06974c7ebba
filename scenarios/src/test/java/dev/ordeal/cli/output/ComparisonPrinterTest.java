package dev.ordeal.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComparisonPrinterTest {
  @ParameterizedTest
  @CsvSource({
    "30, 0.6, 0.020",
    "2, 22, 11",
    "2, 2, 1.0",
    "2, 0, -",
    "0, 2, -",
    "3, 20+, at least 6.6",
    "3+, 10, at most 3.4",
    "3+, 10+, unknown"
  })
  void a_ratio_says_no_more_than_its_medians(String first, String other, String ratio) {
    var text = new StringWriter();
    new ComparisonPrinter(new PrintWriter(text))
        .print(List.of(trial("one", first), trial("two", other)));
    assertThat(text.toString()).containsPattern("\\| +" + Pattern.quote(ratio) + " \\|\\R");
  }

  /** A plus sign marks a lower bound. */
  private static FinishedTrial trial(String environment, String seconds) {
    Path file = Path.of("library/server-crashes.yaml");
    TrialSet set =
        TrialSet.of(file, ScenarioReader.read(file, new Problems()).orElseThrow(), Optional.empty())
            .on(Optional.of(environment), Optional.empty());
    var figure = new Figure("writes out", Double.parseDouble(seconds.replace("+", "")), "s");
    var verdict =
        new Verdict(
            "writes-out",
            "",
            Outcome.FAIL,
            "",
            List.of(),
            List.of(seconds.endsWith("+") ? figure.asLowerBound() : figure));
    return new FinishedTrial(
        set, 1, Path.of("run"), Optional.of(new Judgement(List.of(verdict), Expected.HOLDS)), "");
  }
}
