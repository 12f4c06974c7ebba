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
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists the scenarios of a folder. */
@Command(
    name = "list",
    mixinStandardHelpOptions = true,
    description = "Lists the scenarios of the library, or of a folder.")
public final class ListCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..1",
      paramLabel = "FOLDER",
      description = "Folder with scenarios (default: the library).")
  private Path folder = Path.of(System.getProperty("ordeal.home", "."), "scenarios", "library");

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    if (!Files.isDirectory(folder)) {
      spec.commandLine().getErr().println(folder + ":1:1: there is no such folder");
      return ExitCode.BAD_INPUT.number();
    }
    PrintWriter out = spec.commandLine().getOut();
    for (Path file : ScenarioFiles.in(folder)) {
      out.println(LibraryNames.of(file));
      out.println(
          "    "
              + ScenarioReader.read(file, new Problems())
                  .map(ListCommand::describe)
                  .orElse("(invalid; `ordeal validate` lists the errors)"));
    }
    return ExitCode.HELD.number();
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
