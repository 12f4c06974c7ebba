package dev.ordeal.cli.commands;

import dev.ordeal.certify.ObjectiveReader;
import dev.ordeal.cli.options.LibraryNames;
import dev.ordeal.environment.plan.Drafts;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads files and prints their problems; starts nothing. */
@Command(
    name = "validate",
    description = "Checks scenario, environment and objective files; starts nothing.")
public final class ValidateCommand extends Subcommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "Scenario, environment and objective files.")
  private List<Path> files = List.of();

  @Option(
      names = "--environments",
      description = "Reads all files as environments (default: detects the kind from the content).")
  private boolean environments;

  @Override
  ExitCode run() {
    boolean allValid = true;
    for (Path file : files) {
      var problems = new Problems();
      Optional<String> title =
          environments || EnvironmentReader.declaresOne(file)
              ? environment(file, problems)
              : ObjectiveReader.declaresOne(file)
                  ? objective(file, problems)
                  : ScenarioReader.read(file, problems).map(scenario -> scenario.title());
      for (Problem problem : problems.inOrder()) {
        err().println(problem);
      }
      title.ifPresent(text -> {
        PrintWriter out = out();
        out.println(file + ": valid: " + TerminalText.line(text));
        TerminalText.notes(problems).forEach(out::println);
      });
      allValid &= title.isPresent();
    }
    return allValid ? ExitCode.HELD : ExitCode.BAD_INPUT;
  }

  private static Optional<String> objective(Path file, Problems problems) {
    return new ObjectiveReader(LibraryNames.library(), Optional.empty())
        .read(file, problems)
        .map(objective ->
            "%s: %d trials of each scenario".formatted(objective.title(), objective.trials()));
  }

  private static Optional<String> environment(Path file, Problems problems) {
    return EnvironmentReader.read(file, problems)
        .map(plan ->
            Drafts.isDraft(plan)
                ? "a draft; `ordeal adopt --start` or a run observes the project"
                : plan.nodes().size()
                    + " nodes, "
                    + plan.store().members().size()
                    + " store members");
  }
}
