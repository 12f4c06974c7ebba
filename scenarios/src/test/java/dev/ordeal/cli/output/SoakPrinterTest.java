package dev.ordeal.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.Judgement;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.SoakRound;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SoakPrinterTest {
  @ParameterizedTest
  @CsvSource({"PASS, INCONCLUSIVE, 1", "INCONCLUSIVE, INCONCLUSIVE, 2", "FAIL, BROKEN, 1"})
  void inconclusive_rounds_are_counted_and_one_held_round_is_no_success(
      Outcome other, ExitCode code, int count) {
    var text = new StringWriter();
    assertThat(
            new SoakPrinter(new PrintWriter(text))
                .print(List.of(round(Outcome.INCONCLUSIVE), round(other))))
        .isEqualTo(code);
    assertThat(text.toString()).contains("broken, " + count + " inconclusive");
  }

  @Test
  void a_majority_of_held_rounds_is_a_success() {
    var rounds = List.of(round(Outcome.PASS), round(Outcome.INCONCLUSIVE), round(Outcome.PASS));

    assertThat(new SoakPrinter(new PrintWriter(new StringWriter())).print(rounds))
        .isEqualTo(ExitCode.HELD);
  }

  private static SoakRound round(Outcome outcome) {
    var verdict = new Verdict("data-intact", "", outcome, "", List.of(), List.of());
    return new SoakRound(
        1,
        Path.of("round.yaml"),
        Path.of("round"),
        1,
        new Judgement(List.of(verdict), Expected.HOLDS),
        RunSafety.UNKNOWN,
        Duration.ZERO,
        List.of());
  }
}
