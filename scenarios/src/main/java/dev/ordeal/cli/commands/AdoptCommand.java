package dev.ordeal.cli.commands;

import dev.ordeal.adopt.Adoption;
import dev.ordeal.adopt.Adoption.Line;
import dev.ordeal.adopt.EnvironmentDraft;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.containers.compose.CopyRequirements;
import dev.ordeal.environment.EnvironmentFailed;
import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.compose.AllowedProject;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.compose.ComposePlaces;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.ComposePlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.SignalHandler;
import dev.ordeal.trials.ShellCommand;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.yaml.LocatedNode;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Shapes;
import dev.ordeal.yaml.TextFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes an environment file for a user's Compose file. */
@Command(
    name = "adopt",
    description = {
      "Writes an environment file for your own Compose project, or for a cluster that already"
          + " runs.",
      "With --start it observes a running copy of the project; otherwise it reads only the files"
          + " and writes a draft. Scenarios run on a copy, never on the project itself."
    })
public final class AdoptCommand extends Subcommand {
  private static final String USUAL_NAME = "environment.yaml";
  private static final String FIRST_SCENARIO = "primary-loses-power";

  @Parameters(
      paramLabel = "FILE",
      description =
          "Compose files, as with -f. A folder (default: the current one) or its default file"
              + " stands for the files that `docker compose up` reads there. Or the URL of one"
              + " Patroni, such as http://db1:8008. Or kubernetes:[CONTEXT/]NAMESPACE/NAME.")
  private List<Path> files = List.of(Path.of("."));

  @Option(
      names = "--profile",
      paramLabel = "NAME",
      description = "Compose profile to enable in the copy. Can be repeated.")
  private List<String> profiles = List.of();

  @Option(
      names = "--env-file",
      paramLabel = "FILE",
      description =
          "File with variables for Compose (default: .env next to the Compose file). Can be"
              + " repeated.")
  private List<Path> variables = List.of();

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
      description =
          "Starts a copy, records what it observes, and removes it. Completes an existing draft.")
  private boolean start;

  @Mixin private RunningAdoption running = new RunningAdoption();

  @Override
  ExitCode run() throws IOException {
    String first = files.getFirst().toString();
    running.check(first, errors);
    requireValidInput();
    if (files.size() == 1 && RunningAdoption.isMeant(first)) {
      return adoptRunningCluster(first);
    }
    Path target = target();
    ComposeProject project = project(absolute(files));
    Path folder = target.toAbsolutePath().normalize().resolveSibling("");
    var problems = new Problems();
    Optional<LocatedNode> earlier = earlierFile(target, project);
    ComposeProject.Model model = model(project);
    // What is observed overrules what the files seem to say.
    Optional<Adoption> draft =
        EnvironmentDraft.of(
            project, model.root(), folder, earlier, start ? new Problems() : problems);
    Optional<Adoption> adoption =
        start
            ? observed(target, EnvironmentDraft.empty(project, folder, earlier), draft, problems)
            : draft;
    // What is written must be readable: the number of members has limits, for example.
    adoption
        .flatMap(found -> read(target, found.text(), problems))
        .filter(_ -> start)
        .ifPresent(plan -> CopyRequirements.check(List.of(plan), problems));
    InputErrors.addAll(problems, errors);
    requireValidInput();
    AtomicFile.save(target, adoption.orElseThrow().text());
    List<Line> lines = new ArrayList<>();
    lines.add(
        new Line(
            "project",
            project.files().stream().map(Path::toString).collect(Collectors.joining(", "))));
    lines.addAll(adoption.orElseThrow().summary());
    if (earlier.flatMap(root -> root.at("compose.logins")).isPresent()) {
      problems.note(
          "`compose.logins` of the earlier file was kept; remove it to have logins found");
    }
    if (start) {
      draft.stream()
          .flatMap(each -> each.summary().stream())
          .filter(line -> line.subject().equals(EnvironmentDraft.ADJUSTED))
          .forEach(lines::add);
    } else {
      new AllowedProject(model.root()).report(ComposePlaces.in(project)).forEach(problems::note);
    }
    problems.notes().forEach(note -> lines.add(new Line("note", note)));
    model.warnings().forEach(text -> lines.add(new Line("warning", "Compose warning: " + text)));
    lines.add(new Line("wrote", target.toString()));
    PrintWriter out = out();
    Surveys.print(lines, out);
    out.println();
    out.println(ShellCommand.of("run", FIRST_SCENARIO, "--environment", target.toString()));
    out.flush();
    return ExitCode.HELD;
  }

  /** The environment file; checks all paths of the command line. */
  private Path target() {
    for (Path file : files) {
      if (!Files.isRegularFile(file) && !(Files.isDirectory(file) && files.size() == 1)) {
        errors.add(file + ":1:1: file not found; give the path of a Compose file");
      }
    }
    for (Path file : variables) {
      if (!Files.isRegularFile(file)) {
        errors.add("--env-file: " + file + ": there is no such file; check the path");
      }
    }
    requireValidInput();
    Path first = files.getFirst();
    Path target =
        into != null
            ? into
            : Files.isDirectory(first)
                ? first.resolve(USUAL_NAME).normalize()
                : first.resolveSibling(USUAL_NAME);
    if (!Files.isDirectory(target.toAbsolutePath().normalize().resolveSibling(""))) {
      throw invalidInput("--into: the folder for " + target + " does not exist; create it first");
    }
    return target;
  }

  private ComposeProject project(List<Path> given) {
    try {
      return ComposeProject.asComposeUp(given, profiles, absolute(variables));
    } catch (ComposeFailed refusal) {
      throw invalidInput(files.getFirst() + ": " + refusal.getMessage());
    }
  }

  private static List<Path> absolute(List<Path> paths) {
    return paths.stream().map(path -> path.toAbsolutePath().normalize()).toList();
  }

  private ComposeProject.Model model(ComposeProject project) {
    try {
      return project.read();
    } catch (ComposeFailed refusal) {
      throw invalidInput(ComposePlaces.in(project).of(refusal) + ": " + refusal.getMessage());
    }
  }

  /**
   * The file at {@code target} if it describes the same project. Without {@code --force}, only
   * {@code --start} overwrites a file, and only a draft of exactly this project.
   */
  private Optional<LocatedNode> earlierFile(Path target, ComposeProject project) {
    var ignored = new Problems();
    Optional<String> text =
        Optional.of(target)
            .filter(Files::isRegularFile)
            .flatMap(file -> TextFile.read(file, ignored));
    Optional<ComposePlan> earlier =
        text.flatMap(each -> read(target, each, ignored))
            .map(plan -> plan.kind() instanceof ComposePlan copy ? copy : null);
    boolean isOwnDraft =
        start && earlier.filter(plan -> plan.draft() && plan.project().equals(project)).isPresent();
    if (!isOwnDraft && Files.exists(target) && !(force && Files.isRegularFile(target))) {
      throw invalidInput(
          target
              + ": the file already exists; use --force to overwrite it, or --into to choose"
              + " another file");
    }
    return text.flatMap(each -> LocatedYaml.read(target.toString(), each, ignored))
        .filter(root -> describes(root, target, project));
  }

  /** A file that is no longer valid, or lacks a variable in this shell, still has its settings. */
  private static boolean describes(LocatedNode environment, Path file, ComposeProject project) {
    return environment
        .at("compose.file")
        .flatMap(names -> Shapes.oneOrMore("files", Scalars.TEXT).read(names, new Problems()))
        .flatMap(names -> names.stream().findFirst())
        .map(name -> file.toAbsolutePath().resolveSibling(name).normalize())
        .equals(Optional.of(project.file().toAbsolutePath().normalize()));
  }

  /**
   * @param fallback written if the survey fails and there is no file yet, as the place for the
   *     user's logins and disk size
   */
  private static Optional<Adoption> observed(
      Path target, String draft, Optional<Adoption> fallback, Problems problems)
      throws IOException {
    var found = new Problems();
    Optional<EnvironmentPlan> plan = read(target, draft, found);
    problems.addAll(found);
    try {
      return plan.map(each -> Surveys.observe(target, draft, each));
    } catch (EnvironmentFailed failure) {
      if (fallback.isEmpty() || Files.exists(target) || SignalHandler.isEnding()) {
        throw failure;
      }
      AtomicFile.save(target, fallback.get().text());
      String message = failure.getMessage() + " (wrote a draft to " + target + ")";
      throw failure instanceof UnsupportedProject
          ? new UnsupportedProject(message)
          : new EnvironmentFailed(message, failure);
    }
  }

  private static Optional<EnvironmentPlan> read(Path target, String text, Problems problems) {
    return EnvironmentReader.read(
        EnvironmentReader.nameOf(target), target.toString(), text, problems);
  }

  private ExitCode adoptRunningCluster(String argument) throws IOException {
    Path target = into == null ? Path.of(USUAL_NAME) : into;
    if (Files.exists(target) && !force) {
      throw invalidInput(
          target
              + ": the file already exists; use --force to overwrite it, or --into to choose"
              + " another file");
    }
    if (Files.isDirectory(target)
        || !Files.isDirectory(target.toAbsolutePath().resolveSibling(""))) {
      throw invalidInput(
          "--into: could not write " + target + "; name a file in a folder that exists");
    }
    RunningAdoption.Described cluster = running.describe(argument);
    String text = cluster.text();
    var problems = new Problems();
    if (read(target, text, problems).isEmpty()) {
      Problem first = problems.inOrder().getFirst();
      throw invalidInput(
          "could not describe the cluster: " + first.message() + "; " + first.hint());
    }
    out().println(text);
    cluster.remarks().forEach(out()::println);
    out().println("Wrote " + AtomicFile.save(target, text) + cluster.advice());
    out()
        .println(
            ShellCommand.of(
                Stream.concat(Stream.of("assess", target.toString()), cluster.options().stream())
                    .toArray(String[]::new)));
    return ExitCode.HELD;
  }
}
