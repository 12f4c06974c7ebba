package dev.ordeal.cli.commands;

import dev.ordeal.certify.CertificationState;
import dev.ordeal.checks.Outcome;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.output.ComparisonPrinter;
import dev.ordeal.cli.output.TrialsPrinter;
import dev.ordeal.cli.output.VerdictPrinter;
import dev.ordeal.cli.results.JudgedRun;
import dev.ordeal.cli.results.JudgedTrials;
import dev.ordeal.cli.results.RunResult;
import dev.ordeal.cli.results.TrialResults;
import dev.ordeal.cli.results.VerdictJson;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Judges the evidence of runs again; needs no container engine. */
@Command(
    name = "judge",
    mixinStandardHelpOptions = true,
    description = {
      "Judges the evidence of a run, or of all runs of `trials` or `compare`, again, without a"
          + " container engine.",
      "Refuses a run whose scenario or evidence was changed afterwards."
    })
public final class JudgeCommand implements Callable<Integer> {
  @Parameters(
      arity = "1..*",
      paramLabel = "FOLDER",
      description = {
        "Run folder, or the folder of `trials` or `compare`.",
        "Several folders of trials are added up."
      })
  private List<Path> folders = List.of();

  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      description = "Judges by the promises of this file, not by the run's.")
  private @Nullable Path replacement;

  @Option(names = "--json", description = "Prints the verdicts as JSON instead of a table.")
  private boolean json;

  @Mixin private ResultFiles files = new ResultFiles();

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    List<String> errors = new ArrayList<>(files.problems());
    folders.stream()
        .filter(CertificationState::isIn)
        .forEach(folder ->
            errors.add(
                folder
                    + ":1:1: this is a certification; `ordeal verify` judges its kept runs again,"
                    + " `ordeal show` opens its page"));
    if (!errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    if (folders.size() == 1 && !JudgedTrials.areIn(folders.getFirst())) {
      return judgeRun(folders.getFirst(), errors);
    }
    folders.stream()
        .filter(folder -> !JudgedTrials.areIn(folder))
        .map(
            folder -> folder + ":1:1: not a folder of `trials` or `compare`; judge a run by itself")
        .forEach(errors::add);
    return errors.isEmpty() ? judgeTrials(errors) : InputErrors.report(spec.commandLine(), errors);
  }

  private int judgeRun(Path folder, List<String> errors) throws IOException {
    Optional<JudgedRun> judged = JudgedRun.of(folder, Optional.ofNullable(replacement), errors);
    if (judged.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    print(folder, judged.get());
    // The page shows the run's own promises. Evidence may also be kept where nobody can write.
    if (replacement == null && Files.isWritable(folder)) {
      judged.get().writePage();
    }
    return ExitCode.of(judged.get().judgement().outcome()).number();
  }

  private void print(Path folder, JudgedRun run) {
    PrintWriter out = spec.commandLine().getOut();
    var result = RunResult.of(folder, run.evidence(), run.judgement());
    if (json) {
      out.println(
          VerdictJson.of(
              result, run.judgement(), run.evidence().run(), run.judgedByOther(), run.safety()));
    } else {
      new VerdictPrinter(out, Terminal.ansi()).print(run.judgement(), run.evidence(), run.safety());
      run.judgedByOther().ifPresent(scenario -> out.println(scenario.words()));
      run.note().ifPresent(out::println);
    }
    files.write(List.of(result));
  }

  private int judgeTrials(List<String> errors) throws IOException {
    JudgedTrials trials =
        JudgedTrials.of(folders, Optional.ofNullable(replacement), errors, _ -> {});
    if (!errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    PrintWriter out = spec.commandLine().getOut();
    List<RunResult> results = trials.all().stream().map(RunResult::of).toList();
    if (json) {
      // Run folders in several folders may have the same name.
      Function<Path, String> shown = folders.size() > 1 ? Path::toString : TrialResults::nameOf;
      out.println(TrialResults.json(results, trials.planned(), shown));
    } else {
      boolean comparison = results.stream().map(RunResult::player).distinct().count() > 1;
      if (comparison) {
        new ComparisonPrinter(out).print(trials.all());
      } else {
        new TrialsPrinter(out).print(trials.all());
      }
      if (trials.unplayed() > 0) {
        out.println(trials.unplayed() + " failed to run and left nothing to judge.");
      }
      if (replacement != null) {
        out.println("Judged by " + replacement + ".");
      }
    }
    files.write(results);
    return trials.all().stream()
        .flatMap(played -> played.judgement().stream())
        .map(judgement -> judgement.outcome())
        .reduce(Outcome::worse)
        .map(ExitCode::of)
        .orElse(ExitCode.INCONCLUSIVE)
        .number();
  }
}
