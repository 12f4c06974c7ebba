package dev.ordeal.cli.commands;

import dev.ordeal.adopt.Adoption;
import dev.ordeal.adopt.EnvironmentDraft;
import dev.ordeal.assess.Assessment;
import dev.ordeal.assess.AssessmentFiles;
import dev.ordeal.assess.AssessmentText;
import dev.ordeal.assess.Assessor;
import dev.ordeal.assess.Regressions;
import dev.ordeal.assess.failures.FailureResult;
import dev.ordeal.assess.input.ClusterFacts;
import dev.ordeal.assess.input.ClusterManifest;
import dev.ordeal.assess.input.ReportedCluster;
import dev.ordeal.assess.input.SameClusterCheck;
import dev.ordeal.assess.input.Subject;
import dev.ordeal.assess.input.UserFile;
import dev.ordeal.cli.options.AssessOptions;
import dev.ordeal.cli.options.DrillOptions;
import dev.ordeal.cli.options.FactOptions;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.ResultFiles;
import dev.ordeal.cli.options.RunsOption;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.cli.output.AssessmentPrinter;
import dev.ordeal.cli.results.JudgedRun;
import dev.ordeal.cli.results.ReviewResult;
import dev.ordeal.cli.results.RunResult;
import dev.ordeal.environment.compose.ComposeFailed;
import dev.ordeal.environment.compose.ComposeProject;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.evidence.Sha256;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.live.existing.PatroniApi;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.FolderLock;
import dev.ordeal.trials.Folders;
import dev.ordeal.world.AtomicFile;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds the weaknesses of a user's cluster, and proves the changes against them. */
@Command(
    name = "assess",
    description = {
      "Finds the weaknesses of your cluster, and tries the changes that fix them.",
      "Reviews the settings, and then runs standard failures on a copy. Your files and your"
          + " cluster are never changed. After an interruption, the same command continues."
    })
public final class AssessCommand extends Subcommand {
  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description =
          "patroni.yml, the output of `patronictl show-config` or the URL of Patroni, and"
              + " haproxy.cfg; or a Compose project; or an environment file; or with --plan, the"
              + " manifest of a CloudNativePG cluster.")
  private List<Path> paths = List.of();

  @Mixin private AssessOptions options = new AssessOptions();
  @Mixin private FactOptions facts = new FactOptions();

  @Option(
      names = "--baseline",
      paramLabel = "FILE",
      description = "An earlier assessment.json. Only a regression against it then fails.")
  private @Nullable Path baseline;

  @Option(
      names = "--markdown",
      paramLabel = "FILE",
      description = "Also writes the result as Markdown, for a pull request.")
  private @Nullable Path markdown;

  @Mixin private DrillOptions.Recorded drill = new DrillOptions.Recorded();
  @Mixin private ResultFiles resultFiles = new ResultFiles();
  @Mixin private RunsOption runs = new RunsOption();

  @Override
  boolean startsContainers() {
    return options.usesContainers();
  }

  @Override
  ExitCode run() throws IOException {
    Assessor.Request request = options.request(drill.lossConfirmed().isPresent(), errors);
    Optional<Assessment> earlier = baseline();
    earlier
        .map(Assessment::objective)
        .filter(before -> !before.equals(request.objective()))
        .ifPresent(before ->
            errors.add(
                "--baseline: it has %s; use the same --rto and --rpo"
                    .formatted(before.exists() ? before.text() : "no objective")));
    ClusterFacts stated = facts.facts(errors);
    errors.addAll(resultFiles.problems());
    ResultFiles.problem("--markdown", markdown).ifPresent(errors::add);
    runs.check(errors);
    var problems = new Problems();
    Optional<ReportedCluster> running = runningCluster();
    List<UserFile> given =
        paths.stream()
            .distinct()
            .filter(path -> !isUrl(path))
            .flatMap(path -> UserFile.read(path, problems).stream())
            .toList();
    requireNone(problems);
    List<UserFile> files = running.map(cluster -> cluster.files(given, problems)).orElse(given);
    if (running.isEmpty()) {
      SameClusterCheck.check(files, problems);
    }
    requireNone(problems);
    Path folder = folder(files, request);
    try (var _ = FolderLock.of(folder, "--runs")) {
      return assess(new Input(files, running, stated), request, earlier, folder);
    }
  }

  /**
   * @param files with those that stand for {@code running}
   */
  private record Input(
      List<UserFile> files, Optional<ReportedCluster> running, ClusterFacts stated) {}

  private static boolean isUrl(Path path) {
    return path.toString().matches("https?:/.*");
  }

  private Optional<ReportedCluster> runningCluster() {
    List<Path> urls = paths.stream().distinct().filter(AssessCommand::isUrl).toList();
    if (urls.size() > 1) {
      errors.add("there are several URLs; name one, since each member reports the whole cluster");
    }
    requireValidInput();
    return urls.stream()
        .findFirst()
        .map(url -> new PatroniApi(url.toString()))
        .map(api -> new ReportedCluster(api.url(), api::get));
  }

  private ExitCode assess(
      Input input, Assessor.Request request, Optional<Assessment> earlier, Path folder)
      throws IOException {
    World world = RealWorld.of(request.seed());
    var problems = new Problems();
    var printer = new AssessmentPrinter(resultFiles.textOut(spec.commandLine()));
    Assessor assessor;
    DrillSession session;
    try {
      Optional<Subject> subject = subject(input, folder, problems);
      requireNone(problems);
      earlier
          .flatMap(Assessment::series)
          .ifPresent(series -> requireSameCluster(series.cluster(), subject.orElseThrow()));
      assessor = new Assessor(subject.orElseThrow(), request, folder, world);
      if (request.depth() == Assessor.Depth.REVIEW) {
        Assessment review = assessor.review();
        printer.printSubject(review);
        return report(review, earlier, folder, printer);
      }
      if (request.simulated() && subject.get().isDerived()) {
        throw invalidInput(
            "--world: Patroni cannot be simulated; use --plan, or see docs/assessing.md for the"
                + " reference agent");
      }
      if (assessor.sets().isEmpty()) {
        throw invalidInput(
            paths.getFirst()
                + ":1:1: no failure applies. "
                + String.join(" ", new AssessmentText(assessor.state(false), List.of()).skipped()));
      }
      TrialOptions.checkCopies(assessor.sets(), errors, problems);
      requireNone(problems);
      printer.printSubject(assessor.state(false));
      printer.printReview(new AssessmentText(assessor.state(false), List.of()));
      session =
          new DrillSession(
              drill,
              Optional.of(paths.getFirst().toString()),
              assessor.sets(),
              1,
              folder,
              printer.out());
    } catch (RuntimeException e) {
      if (ReportCommand.runsIn(folder).isEmpty()) {
        Folders.remove(folder);
      }
      throw e;
    }
    printer.out().println("folder: " + folder);
    try (session;
        var scratch = new ScratchFolder()) {
      assessor.review();
      return report(
          assessor.run(scratch.path(), session.drill(), printer, world), earlier, folder, printer);
    } catch (CancellationException interrupted) {
      return ExitCode.COULD_NOT_RUN;
    }
  }

  /** The name of a folder proves nothing, since it differs between two checkouts. */
  private void requireSameCluster(String before, Subject subject) {
    if (before.equals(subject.name())) {
      return;
    }
    if (subject.ownName().isPresent()) {
      throw invalidInput(
          TerminalText.line(
              "--baseline: it is of the cluster `%s`, not of `%s`; use an assessment of this cluster"
                  .formatted(before, subject.name())));
    }
    err()
        .println(
            TerminalText.line(
                "note: the baseline is that of `%s`; without a `scope`, the files do not tell whether this is the same cluster"
                    .formatted(before)));
  }

  private void requireNone(Problems problems) {
    InputErrors.addAll(problems, errors);
    requireValidInput();
  }

  private Optional<Assessment> baseline() {
    if (baseline != null
        && !Files.exists(
            Files.isDirectory(baseline) ? baseline.resolve(Assessment.FILE) : baseline)) {
      errors.add(
          "--baseline: there is no file "
              + baseline
              + "; name the assessment.json of an earlier result");
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(baseline).map(Assessment::read);
    } catch (UnreadableEvidence e) {
      errors.add("--baseline: " + e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * That of a review or an unfinished assessment with the same files and options, or else a new
   * one.
   */
  private Path folder(List<UserFile> files, Assessor.Request request) {
    String identity =
        files.stream().map(file -> file.path().toAbsolutePath().normalize() + file.text()).toList()
            + options.identity()
            + facts.identity();
    String hash = Sha256.of(identity.getBytes(StandardCharsets.UTF_8)).substring(0, 8);
    if (request.depth() == Assessor.Depth.REVIEW) {
      return runs.path().resolve("review-" + hash);
    }
    String name = "assess-" + hash + "-";
    return Stream.iterate(1, number -> number + 1)
        .map(number -> runs.path().resolve(name + number))
        .filter(folder ->
            !Files.exists(folder.resolve(Assessment.FILE)) || !Assessment.read(folder).finished())
        .findFirst()
        .orElseThrow();
  }

  private Optional<Subject> subject(Input input, Path folder, Problems problems)
      throws IOException {
    List<UserFile> files = input.files();
    if (input.running().isPresent()) {
      return input.running().get().subject(files, input.stated(), folder, problems);
    }
    return switch (files.getFirst().kind()) {
      case PATRONI, DYNAMIC, HAPROXY ->
          Subject.ofConfiguration(files, input.stated(), folder, problems);
      case ENVIRONMENT -> Subject.ofEnvironment(files.getFirst(), input.stated(), problems);
      case MANIFEST -> {
        if (!options.isReview()) {
          throw invalidInput(
              paths.getFirst()
                  + ": a manifest can only be reviewed; add --plan, or drill the running cluster"
                  + " after `ordeal adopt kubernetes:NAMESPACE/NAME`");
        }
        yield ClusterManifest.subject(files.getFirst(), folder, problems);
      }
      case COMPOSE ->
          Subject.ofEnvironment(
              adopt(folder.toAbsolutePath().normalize(), problems), input.stated(), problems);
    };
  }

  private UserFile adopt(Path folder, Problems problems) throws IOException {
    if (!options.usesContainers()) {
      throw invalidInput(
          paths.getFirst()
              + ": this stands for a Compose project, which is read by starting it; name"
              + " patroni.yml and haproxy.cfg, or remove --plan and --world");
    }
    Path file = folder.resolve(Subject.FILE);
    String draft;
    try {
      ComposeProject project =
          ComposeProject.asComposeUp(
              paths.stream().map(path -> path.toAbsolutePath().normalize()).toList(),
              List.of(),
              List.of());
      project.read();
      draft = EnvironmentDraft.empty(project, folder, Optional.empty());
    } catch (ComposeFailed refusal) {
      throw invalidInput(paths.getFirst() + ": " + refusal.getMessage());
    }
    Optional<EnvironmentPlan> plan =
        EnvironmentReader.read(EnvironmentReader.nameOf(file), file.toString(), draft, problems);
    requireNone(problems);
    Adoption observed = Surveys.observe(file, draft, plan.orElseThrow());
    Surveys.print(observed.summary(), resultFiles.textOut(spec.commandLine()));
    return new UserFile(
        AtomicFile.save(file, observed.text()), observed.text(), UserFile.Kind.ENVIRONMENT);
  }

  private ExitCode report(
      Assessment assessment, Optional<Assessment> earlier, Path folder, AssessmentPrinter printer)
      throws IOException {
    Optional<Regressions> regressions =
        earlier.map(before -> Regressions.between(before, assessment));
    List<String> comparison = regressions.map(Regressions::lines).orElse(List.of());
    AssessmentFiles.write(assessment, comparison, folder);
    printer.print(new AssessmentText(assessment, comparison), folder);
    if (resultFiles.isJson()) {
      out().println(assessment.json());
    }
    if (markdown != null) {
      Files.createDirectories(markdown.toAbsolutePath().resolveSibling(""));
      AtomicFile.save(markdown, Files.readString(folder.resolve(AssessmentFiles.MARKDOWN)));
    }
    List<RunResult> results = new ArrayList<>();
    for (FailureResult result :
        resultFiles.hasFiles() ? assessment.results() : List.<FailureResult>of()) {
      JudgedRun.of(folder.resolve(result.run()), Optional.empty(), errors)
          .ifPresent(run ->
              results.add(
                  RunResult.of(run.folder(), run.evidence(), run.judgement(), run.safety())));
    }
    requireValidInput();
    resultFiles.write(results, assessment.skipped(), Optional.of(ReviewResult.of(assessment)));
    return ExitCode.of(regressions.map(Regressions::outcome).orElseGet(assessment::outcome));
  }
}
