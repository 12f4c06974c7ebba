package dev.ordeal.cli.commands;

import dev.ordeal.cli.options.LibraryNames;
import dev.ordeal.language.ScenarioFiles;
import dev.ordeal.language.ScenarioSummary;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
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
    if (!Files.exists(folder) && Files.isDirectory(LibraryNames.library().resolve(folder))) {
      folder = LibraryNames.library().resolve(folder);
    }
    if (!Files.isDirectory(folder)) {
      throw invalidInput(folder + ":1:1: there is no such folder; check the path");
    }
    PrintWriter out = out();
    boolean isLibrary = folder.equals(LibraryNames.library());
    for (Path file : ScenarioFiles.in(folder)) {
      out.println(LibraryNames.of(file));
      out.println(
          "    "
              + (isLibrary ? ScenarioSummary.ofShipped(file) : ScenarioSummary.of(file))
                  .map(ListCommand::describe)
                  .orElse("(invalid; run `ordeal validate` to see the errors)"));
    }
    return ExitCode.HELD;
  }

  private static String describe(ScenarioSummary scenario) {
    String expectedBreaks = expectedBreaks(scenario);
    return TerminalText.line(scenario.title())
        + " ("
        + scenario.environment()
        + ")"
        + (expectedBreaks.isEmpty() ? "" : "; Patroni is expected to break " + expectedBreaks);
  }

  private static String expectedBreaks(ScenarioSummary expected) {
    return Stream.concat(
            expected.breaks().stream(),
            expected.mayBreak().stream().map(name -> name + " (possibly)"))
        .collect(Collectors.joining(", "));
  }
}
