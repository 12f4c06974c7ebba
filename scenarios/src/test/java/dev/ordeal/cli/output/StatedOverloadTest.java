package dev.ordeal.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.analysis.Overload;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Outcome;
import dev.ordeal.engine.Judgement;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.safety.Safety;
import dev.ordeal.safety.SafetyDetails;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.SoakRound;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.trials.TrialsOverview;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatedOverloadTest {

  @Test
  void every_summary_states_an_overload(@TempDir Path folder) {
    var one = new Found(Outcome.PASS, OptionalDouble.of(1));
    var details =
        new SafetyDetails(
            one,
            Optional.empty(),
            0,
            new TreeMap<>(),
            List.of(),
            Optional.of(new Overload(80_000_000, Optional.empty(), Optional.empty())));
    RunSafety safety =
        RunSafety.ofTrial(
            new Safety(one, one, Optional.empty(), Optional.of(details)), true, List.of());
    Path file = Path.of("library/server-crashes.yaml");
    TrialSet set =
        TrialSet.of(
            file, ScenarioReader.read(file, new Problems()).orElseThrow(), Optional.empty());
    var judgement = new Judgement(List.of(), Expected.HOLDS);
    var trial = new FinishedTrial(set, 1, folder, Optional.of(judgement), "", safety);
    var round = new SoakRound(1, file, folder, 1, judgement, safety, Duration.ZERO, List.of());
    List<FinishedTrial> all = List.of(trial, trial);
    List<Consumer<PrintWriter>> printers =
        List.of(
            out -> new RunsPrinter(out).print(all, 0, folder),
            out -> new TrialsPrinter(out).print(all),
            out -> new ComparisonPrinter(out).print(all),
            out -> new TrialLines(out, 1, false).printEnd(trial),
            out -> new SoakPrinter(out).line(round),
            out -> new SoakPrinter(out).print(List.of(round)));
    assertThat(printers)
        .allSatisfy(printer -> {
          var text = new StringWriter();
          printer.accept(new PrintWriter(text));
          assertThat(text.toString()).contains("the machine was overloaded", "acknowledged write");
        });
    assertThat(TrialsOverview.write(all, List.of(), folder))
        .content()
        .contains("the machine was overloaded in 2 of 2 trials");
  }
}
