package dev.ordeal.cli.commands;

import dev.ordeal.checks.Expected;
import dev.ordeal.cli.options.LibraryNames;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioFiles;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the scenarios of a folder. */
@Command(name = "list", description = "Lists the scenarios of the library, or of a folder.")
public final class ListCommand extends Subcommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "FOLDER",
      description = "Folder with scenarios (default: the library).")
  private Path folder = LibraryNames.library();

  @Override
  ExitCode run() {
    if (!Files.isDirectory(folder)) {
      throw invalidInput(folder + ":1:1: there is no such folder; check the path");
    }
    PrintWriter out = out();
    for (Path file : ScenarioFiles.in(folder)) {
      out.println(LibraryNames.of(file));
      out.println(
          "    "
              + ScenarioReader.read(file, new Problems())
                  .map(ListCommand::describe)
                  .orElse("(invalid; run `ordeal validate` to see the errors)"));
    }
    return ExitCode.HELD;
  }

  private static String describe(Scenario scenario) {
    String expectedBreaks = expectedBreaks(scenario.expectedOf("patroni"));
    return TerminalText.line(scenario.title())
        + " ("
        + scenario.plan().name()
        + ")"
        + (expectedBreaks.isEmpty() ? "" : "; Patroni is expected to break " + expectedBreaks);
  }

  private static String expectedBreaks(Expected expected) {
    return Stream.concat(
            expected.breaks().stream(),
            expected.mayBreak().stream().map(name -> name + " (possibly)"))
        .collect(Collectors.joining(", "));
  }
}
