package dev.ordeal.cli.commands;

import dev.ordeal.adopt.Adoption;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.containers.Environments;
import dev.ordeal.containers.compose.CopyRequirements;
import dev.ordeal.environment.Environment;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.JavaErrors;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.world.DurationText;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes an environment file for a user's Compose file. */
@Command(
    name = "adopt",
    description = {
      "Generates an environment file from your own Compose file.",
      "Reports the role detected for each service, what could not be detected, and which settings"
          + " are ignored. Scenarios run on a copy of your Compose project, never on the project"
          + " itself."
    })
public final class AdoptCommand extends Subcommand {
  private static final String FIRST_SCENARIO = "primary-loses-power";

  @Parameters(paramLabel = "FILE", description = "Compose file.")
  private Path file = Path.of("");

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "Compose profile to enable in the copy. Can be repeated.")
  private List<String> profiles = List.of();

  @Option(
      names = "--env-file",
      paramLabel = "FILE",
      description = "File with variables for Compose (default: .env next to the Compose file).")
  private @Nullable Path variables;

  @Option(
      names = "--into",
      paramLabel = "FILE",
      description =
          "Environment file to write (default: environment.yaml next to the Compose file).")
  private @Nullable Path into;

  @Option(names = "--force", description = "Overwrites an existing environment file.")
  private boolean force;

  @Option(
      names = "--start",
      description = "Also starts a copy to check that it works, then removes it.")
  private boolean start;

  @Override
  ExitCode run() throws IOException {
    Path target = into == null ? file.resolveSibling("environment.yaml") : into;
    if (variables != null && !Files.isRegularFile(variables)) {
      throw invalidInput("--env-file: " + variables + ": there is no such file; check the path");
    }
    if (Files.exists(target) && !(force && Files.isRegularFile(target))) {
      throw invalidInput(
          target
              + ": the file already exists; use --force to overwrite it, or --into to choose"
              + " another file");
    }
    Path folder = target.toAbsolutePath().normalize().getParent();
    if (folder == null || !Files.isDirectory(folder)) {
      throw invalidInput("--into: the folder for " + target + " does not exist; create it first");
    }
    var problems = new Problems();
    var project =
        new ComposeProject(
            file.toAbsolutePath().normalize(),
            profiles,
            Optional.ofNullable(variables).map(path -> path.toAbsolutePath().normalize()));
    Optional<Adoption> adoption = Adoption.of(project, file.toString(), folder, problems);
    // What is written must be readable: the number of members has limits, for example.
    Optional<EnvironmentPlan> plan =
        adoption.flatMap(found ->
            EnvironmentReader.read(
                EnvironmentReader.nameOf(target), target.toString(), found.text(), problems));
    List<String> notes = problems.notes();
    if (start && problems.isEmpty()) {
      CopyRequirements.check(plan.stream().toList(), problems);
    }
    if (adoption.isEmpty() || plan.isEmpty() || !problems.isEmpty()) {
      InputErrors.addAll(problems, errors);
      throw invalidInput();
    }
    Files.writeString(target, adoption.get().text());
    PrintWriter out = out();
    adoption.get().found().forEach((part, text) -> print(out, part, text));
    adoption.get().unknown().forEach(text -> print(out, "not found", text));
    notes.forEach(text -> print(out, "note", TerminalText.note(text)));
    adoption.get().warnings().forEach(text -> print(out, "warning", TerminalText.note(text)));
    print(out, "wrote", target.toString());
    if (start) {
      startCopy(plan.get(), out);
    }
    out.println();
    out.println(ShellCommand.of("run", FIRST_SCENARIO, "--environment", target.toString()));
    out.flush();
    return ExitCode.HELD;
  }

  /** If the copy does not start, the command fails with the reason, and the file stays. */
  private static void startCopy(EnvironmentPlan plan, PrintWriter out) {
    World world = JavaErrors.ofThisProcess().world(Seeds.random());
    Environment copy = Environments.of(plan, world);
    try (copy;
        var _ = SignalHandler.removing(copy::close)) {
      Moment from = world.monotonic();
      copy.start();
      print(
          out,
          "started",
          "a copy, which was healthy after " + DurationText.seconds(world.monotonic().since(from)));
    }
  }

  private static void print(PrintWriter out, String part, String text) {
    out.println("%-10s %s".formatted(part, TerminalText.line(text)));
    out.flush();
  }
}
