package dev.ordeal.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.cli.output.ComparisonPrinter;
import dev.ordeal.engine.Judgement;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrialOrderTest {
  private static final Path FILE =
      Path.of(System.getProperty("ordeal.home"), "scenarios/library/server-crashes.yaml");

  private final TrialSet reference = set("reference:minimum");
  private final TrialSet patroni = set("patroni:minimum");

  private static TrialSet set(String agent) {
    var problems = new Problems();
    return ScenarioReader.read(FILE, problems)
        .flatMap(read -> AgentChoice.under(Optional.of(agent), read, problems))
        .map(scenario -> TrialSet.of(FILE, scenario, Optional.empty()))
        .orElseThrow(() -> new AssertionError(problems.toString()));
  }

  @Test
  void agents_alternate_and_get_the_same_seeds() {
    assertThat(TrialOrder.interleaved(List.of(reference, patroni), 10, 3, 2).trials())
        .containsExactly(
            new TrialOrder.NextTrial(reference, 10),
            new TrialOrder.NextTrial(reference, 11),
            new TrialOrder.NextTrial(patroni, 10),
            new TrialOrder.NextTrial(patroni, 11),
            new TrialOrder.NextTrial(reference, 12),
            new TrialOrder.NextTrial(patroni, 12));
  }

  @Test
  void a_comparison_prints_times_side_by_side_with_their_ratio() {
    var text = new StringWriter();
    new ComparisonPrinter(new PrintWriter(text, true))
        .print(
            List.of(
                played(reference, 1, 0.2),
                played(reference, 2, 0.4),
                played(reference, 3, 0.5),
                played(patroni, 1, 2),
                played(patroni, 2, 3),
                played(patroni, 3, 9)));
    assertThat(text.toString())
        .contains("0.200 / 0.400 / 0.500 s (3)")
        .contains("2.000 / 3.000 / 9.000 s (3)")
        .contains("| server-crashes | writes out |")
        .contains("|   7.5 |")
        .contains("server-crashes under patroni:20/1/3: 3 held.");
  }

  @Test
  void an_incomplete_order_could_not_run() {
    var order = TrialOrder.interleaved(List.of(reference), 1, 2, 1);
    assertThat(order.exitCode(List.of(played(reference, 1, 1)), List.of(), Optional.empty()))
        .isEqualTo(ExitCode.COULD_NOT_RUN);
    assertThat(
            order.exitCode(
                List.of(played(reference, 1, 1), played(reference, 2, 1)),
                List.of(),
                Optional.empty()))
        .isEqualTo(ExitCode.HELD);
  }

  private static FinishedTrial played(TrialSet set, long seed, double seconds) {
    var verdict =
        new Verdict(
            "writes-out",
            "at most 15 s",
            Outcome.PASS,
            "",
            List.of(),
            List.of(new Figure("writes out", seconds, "s")));
    return new FinishedTrial(
        set,
        seed,
        Path.of("runs"),
        Optional.of(new Judgement(List.of(verdict), Expected.HOLDS)),
        "");
  }
}
