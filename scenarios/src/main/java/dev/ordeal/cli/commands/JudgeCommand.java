package dev.ordeal.cli.commands;

import dev.ordeal.certify.CertificationState;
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
import dev.ordeal.terminal.TerminalText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Judges the evidence of runs again; needs no container engine. */
@Command(
    name = "judge",
    description = {
      "Judges stored runs again from their evidence; needs no container engine.",
      "Refuses a run whose scenario or evidence was changed afterwards."
    })
public final class JudgeCommand extends Subcommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "FOLDER",
      description = {
        "Run folder, or the folder of `trials` or `compare`.",
        "The trials of several folders are combined."
      })
  private List<Path> folders = List.of();

  @Option(
      names = "--scenario",
      paramLabel = "FILE",
      description = "Uses the promises in this scenario file instead of the run's own.")
  private @Nullable Path replacement;

  @Mixin private ResultFiles files = new ResultFiles();

  @Override
  ExitCode run() throws IOException {
    errors.addAll(files.problems());
    folders.stream()
        .filter(CertificationState::isIn)
        .forEach(folder ->
            errors.add(
                folder
                    + ":1:1: cannot judge a certification folder; use `ordeal verify` on its"
                    + " certificate, or `ordeal show` to open its page"));
    requireValidInput();
    if (folders.size() == 1 && !JudgedTrials.areIn(folders.getFirst())) {
      return judgeRun(folders.getFirst());
    }
    folders.stream()
        .filter(folder -> !JudgedTrials.areIn(folder))
        .map(folder ->
            folder + ":1:1: not a folder of `trials` or `compare`; judge single runs one at a time")
        .forEach(errors::add);
    requireValidInput();
    return judgeTrials();
  }

  private ExitCode judgeRun(Path folder) throws IOException {
    JudgedRun judged =
        JudgedRun.of(folder, Optional.ofNullable(replacement), errors)
            .orElseThrow(this::invalidInput);
    print(folder, judged);
    // The page shows the run's own promises. Evidence may also be kept in a read-only folder.
    if (replacement == null && Files.isWritable(folder)) {
      judged.writePage();
    }
    return ExitCode.of(judged.judgement().outcome());
  }

  private void print(Path folder, JudgedRun run) {
    PrintWriter out = out();
    var result = RunResult.of(folder, run.evidence(), run.judgement(), run.safety());
    if (files.isJson()) {
      out.println(
          VerdictJson.of(result, run.judgement(), run.evidence().run(), run.judgedByOther()));
    } else {
      new VerdictPrinter(out, Terminal.ansi()).print(run.judgement(), run.evidence(), run.safety());
      run.judgedByOther().ifPresent(scenario -> out.println(scenario.note()));
      run.note().ifPresent(out::println);
    }
    files.write(List.of(result), List.of());
  }

  private ExitCode judgeTrials() throws IOException {
    JudgedTrials trials =
        JudgedTrials.of(folders, Optional.ofNullable(replacement), errors, _ -> {});
    requireValidInput();
    PrintWriter out = out();
    List<RunResult> results = trials.all().stream().map(RunResult::of).toList();
    if (files.isJson()) {
      // Run folders in several folders may have the same name.
      Function<Path, String> shown = folders.size() > 1 ? Path::toString : TrialResults::nameOf;
      out.println(TrialResults.json(results, trials.skipped(), trials.planned(), shown));
    } else {
      boolean comparison = results.stream().map(RunResult::agentLabel).distinct().count() > 1;
      if (comparison) {
        new ComparisonPrinter(out).print(trials.all());
      } else {
        new TrialsPrinter(out).print(trials.all());
      }
      if (trials.failed() > 0) {
        out.println(
            TerminalText.count(trials.failed(), "trial")
                + " failed to run and left no evidence to judge.");
      }
      if (replacement != null) {
        out.println("Judged by the promises in " + replacement + ".");
      }
    }
    files.write(results, trials.skipped());
    boolean isComplete = trials.all().size() >= trials.planned() && trials.skipped().isEmpty();
    return TrialOrder.worstOutcome(trials.all())
        .filter(code -> isComplete || code == ExitCode.BROKEN)
        .orElse(ExitCode.INCONCLUSIVE);
  }
}
