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
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes an environment file for a user's compose file. */
@Command(
    name = "adopt",
    mixinStandardHelpOptions = true,
    description = {
      "Writes an environment file for your own compose file.",
      "Says which service it takes for what, what it could not tell, and what a copy"
          + " leaves out. Runs start such a copy, never your project."
    })
public final class AdoptCommand implements Callable<Integer> {
  private static final String FIRST_SCENARIO = "primary-loses-power";

  @Parameters(paramLabel = "FILE", description = "Compose file.")
  private Path file = Path.of("");

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "A profile of Compose that is active in the copy. Repeatable.")
  private List<String> profiles = List.of();

  @Option(
      names = "--env-file",
      paramLabel = "FILE",
      description = "Compose's file with variables (default: .env beside the compose file).")
  private @Nullable Path variables;

  @Option(
      names = "--into",
      paramLabel = "FILE",
      description =
          "Environment file to write (default: environment.yaml beside the compose file).")
  private @Nullable Path into;

  @Option(names = "--force", description = "Overwrites an environment file.")
  private boolean force;

  @Option(
      names = "--start",
      description = "Also starts a copy, to show that it works, and removes it.")
  private boolean start;

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    Path target = into == null ? file.resolveSibling("environment.yaml") : into;
    if (variables != null && !Files.isRegularFile(variables)) {
      return InputErrors.report(
          spec.commandLine(), List.of("--env-file: there is no file " + variables));
    }
    if (Files.exists(target) && !(force && Files.isRegularFile(target))) {
      return InputErrors.report(
          spec.commandLine(),
          List.of(target + ": it exists already; --force overwrites it, --into names another"));
    }
    Path folder = target.toAbsolutePath().normalize().getParent();
    if (folder == null || !Files.isDirectory(folder)) {
      return InputErrors.report(
          spec.commandLine(), List.of("--into: there is no folder for " + target));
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
      return InputErrors.report(
          spec.commandLine(), problems.inOrder().stream().map(Object::toString).toList());
    }
    Files.writeString(target, adoption.get().text());
    PrintWriter out = spec.commandLine().getOut();
    adoption.get().found().forEach((part, words) -> print(out, part, words));
    adoption.get().unknown().forEach(words -> print(out, "not found", words));
    notes.forEach(words -> print(out, "note", TerminalText.note(words)));
    adoption.get().warnings().forEach(words -> print(out, "warning", TerminalText.note(words)));
    print(out, "wrote", target.toString());
    if (start) {
      startCopy(plan.get(), out);
    }
    out.println();
    out.println(ShellCommand.of("run", FIRST_SCENARIO, "--environment", target.toString()));
    out.flush();
    return ExitCode.HELD.number();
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
          "a copy, steady after " + DurationText.seconds(world.monotonic().since(from)));
    }
  }

  private static void print(PrintWriter out, String part, String words) {
    out.println("%-10s %s".formatted(part, TerminalText.line(words)));
    out.flush();
  }
}
