package dev.ordeal.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrialTextTest {
  private static final Path FILE =
      Path.of(System.getProperty("ordeal.home"), "scenarios/library/server-crashes.yaml");
  private static final TrialSet SET =
      TrialSet.of(FILE, ScenarioReader.read(FILE, new Problems()).orElseThrow(), Optional.empty());

  private static FinishedTrial held(long seed) {
    var verdict = new Verdict("starts", "", Outcome.PASS, "", List.of(), List.of());
    var judgement = new Judgement(List.of(verdict), Expected.HOLDS);
    return new FinishedTrial(SET, seed, Path.of("run"), Optional.of(judgement), "");
  }

  private static FinishedTrial notRun(long seed) {
    return new FinishedTrial(
        SET, seed, Path.of("run"), Optional.empty(), "no container engine answers");
  }

  @Test
  void consecutive_seeds_are_repeated_by_one_command() {
    assertThat(
            TrialText.repeatCommands(
                List.of(notRun(5), notRun(6), held(7), notRun(8), notRun(9), notRun(10))))
        .containsExactly("Repeat: " + SET.again(2, 5), "Repeat: " + SET.again(3, 8));
    assertThat(TrialText.repeatCommands(List.of(held(5)))).isEmpty();
  }
}
