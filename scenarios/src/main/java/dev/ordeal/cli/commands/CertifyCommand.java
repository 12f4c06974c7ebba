package dev.ordeal.cli.commands;

import dev.ordeal.certificate.Certification;
import dev.ordeal.certificate.SigningKey;
import dev.ordeal.certify.AttemptLog;
import dev.ordeal.certify.CertificationPlan;
import dev.ordeal.certify.CertificationProgress;
import dev.ordeal.certify.CertificationReport;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.certify.KeptRuns;
import dev.ordeal.certify.Objective;
import dev.ordeal.certify.PublishedPasswords;
import dev.ordeal.certify.Shard;
import dev.ordeal.cli.options.ChosenEnvironment;
import dev.ordeal.cli.options.ClusterOption;
import dev.ordeal.cli.options.DrillOptions;
import dev.ordeal.cli.options.EnvironmentOptions;
import dev.ordeal.cli.options.InputErrors;
import dev.ordeal.cli.options.ObjectiveArguments;
import dev.ordeal.cli.options.OutputFolder;
import dev.ordeal.cli.options.Seeds;
import dev.ordeal.cli.options.TrialOptions;
import dev.ordeal.cli.output.CertificateOutput;
import dev.ordeal.cli.output.CertificationPrinter;
import dev.ordeal.language.Scenario;
import dev.ordeal.terminal.ExitCode;
import dev.ordeal.terminal.TerminalText;
import dev.ordeal.trials.AgentDescription;
import dev.ordeal.trials.Simulation;
import dev.ordeal.trials.SimulationDelays;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the trials that show or refute an objective, and writes a certificate. */
@Command(
    name = "certify",
    description = {
      "Runs enough trials to show how often promises hold, and writes a signed certificate.",
      "The number of trials is fixed in advance. After an interruption, run the same command again"
          + " to continue.",
      "Exit codes: 0 if all promises were shown or a shard is complete; 1 if a promise was refuted,"
          + " also by a shard or before an interruption; 3 if a promise was neither shown nor"
          + " refuted."
    })
public final class CertifyCommand extends Subcommand {
  @Mixin private ObjectiveArguments objectiveArguments = new ObjectiveArguments();

  @Mixin private EnvironmentOptions environmentOptions = new EnvironmentOptions();

  @Mixin private DrillOptions drill = new DrillOptions();
  @Mixin private ClusterOption cluster = new ClusterOption();

  @Option(
      names = SimulationDelays.OPTION,
      paramLabel = "FILE",
      description = "File with delays for the simulation, as written by `ordeal calibrate`.")
  private @Nullable Path delays;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "First random seed; each further run adds 1 (default: random).")
  private @Nullable Long seed;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description =
          "Runs only part I of N of the trials. All shards need the same --seed; `ordeal merge`"
              + " combines their folders.")
  private String shard = "1/1";

  @Option(
      names = "--folder",
      paramLabel = "FOLDER",
      description =
          "Folder for plan, trials, evidence and certificate (default: runs/certification-NAME).")
  private @Nullable Path folder;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Private key for signing the certificate; created if missing (default:"
              + " ~/.config/ordeal/certificate-key.pem).")
  private Path key = SigningKey.usualFile();

  @Option(
      names = "--earlier-attempt",
      paramLabel = "TEXT",
      description =
          "Records in the certificate how an earlier attempt at this objective ended elsewhere;"
              + " those with this key are recorded anyway. Can be repeated.")
  private List<String> earlierAttempts = List.of();

  private final SequencedSet<String> notes = new LinkedHashSet<>();

  @Override
  boolean startsContainers() {
    return environmentOptions.usesContainers();
  }

  @Override
  ExitCode run() throws IOException {
    var problems = new Problems();
    Optional<ChosenEnvironment> chosen = environmentOptions.chosenEnvironment(problems);
    InputErrors.addAll(problems, errors);
    Optional<Objective> objective =
        errors.isEmpty() ? objectiveArguments.read(chosen, errors) : Optional.empty();
    List<TrialSet> sets = objective.map(found -> sets(found)).orElse(List.of());
    cluster.check(sets, errors);
    Optional<Shard> part = Shard.read(shard);
    if (part.isEmpty()) {
      errors.add(InputErrors.invalidShard(shard));
    } else if (part.get().of() > 1 && seed == null) {
      errors.add("--shard requires --seed; use the same seed for all shards, such as --seed 1");
    }
    Path target =
        folder == null ? Path.of("runs", "certification-" + objectiveArguments.name()) : folder;
    OutputFolder.problem("--folder", target).ifPresent(errors::add);
    requireValidInput();
    Optional<CertificationState.Content> existing =
        CertificationState.isIn(target)
            ? Optional.of(CertificationState.read(target))
            : Optional.empty();
    long first =
        seed != null
            ? seed
            : existing.map(content -> content.plan().firstSeed()).orElseGet(Seeds::random);
    World clocks = RealWorld.of(first);
    var plan =
        CertificationPlan.of(
            objective.orElseThrow(),
            sets,
            first,
            part.orElseThrow(),
            cluster.isSame(),
            earlierAttempts.isEmpty()
                ? existing.flatMap(content -> content.plan().earlierAttempts()).orElse(List.of())
                : earlierAttempts,
            clocks.wallClock());
    Optional<String> difference = existing.flatMap(content -> content.refusalOf(plan));
    if (difference.isPresent()) {
      throw invalidInput(
          ("%s: the folder contains a different certification: %s; use another --folder to start a"
                  + " new one")
              .formatted(target, difference.get()));
    }
    if (existing.isPresent()) {
      Shard stored = existing.get().plan().shard();
      if (!stored.equals(plan.shard())) {
        throw invalidInput(otherShard(target, stored, plan.shard()));
      }
      CertificationReport.requireConsistent(existing.get(), target);
      KeptRuns.checked(existing.get(), target);
    } else {
      CertificationReport.requireConsistent(
          new CertificationState.Content(plan, List.of()), target);
    }
    // Load the key now, so that an error does not come after hours of trials. Shards are signed
    // when they are merged.
    Optional<SigningKey> signingKey =
        part.get().of() == 1 ? Optional.of(SigningKey.at(key)) : Optional.empty();
    PrintWriter out = out();
    notes.forEach(out::println);
    try (var session =
            new DrillSession(
                drill, environmentOptions.environment(), sets, plan.trials(), target, out);
        var state =
            existing.isPresent()
                ? CertificationState.open(target)
                : CertificationState.begin(target, plan)) {
      AttemptLog attempts = AttemptLog.beside(key);
      if (signingKey.isPresent()) {
        attempts.begin(state.plan());
      }
      boolean isComplete =
          new CertificationSession(state, sets, clocks, out).runTrials(session.drill());
      var progress = new CertificationProgress(state.plan(), state.trials());
      if (!isComplete) {
        return progress.result() == Certification.Result.REFUTED
            ? ExitCode.BROKEN
            : ExitCode.INCONCLUSIVE;
      }
      if (signingKey.isEmpty()) {
        var printer = new CertificationPrinter(out, state.plan());
        printer.printSafety(state.trials());
        boolean isRefuted = printer.printRefuted(progress);
        out.println(
            "Shard %s is complete. Combine all shards with `ordeal merge FOLDER... --into FOLDER`."
                .formatted(state.plan().shard()));
        return isRefuted ? ExitCode.BROKEN : ExitCode.HELD;
      }
      var content = new CertificationState.Content(state.plan().locatedAs(plan), state.trials());
      return CertificateOutput.write(content, target, signingKey.get(), attempts, out);
    }
  }

  private static String otherShard(Path target, Shard stored, Shard requested) {
    if (stored.equals(Shard.ALL)) {
      return "%s: the folder contains an unsharded certification, not shard %s; use a separate --folder for each shard"
          .formatted(target, requested);
    }
    return requested.equals(Shard.ALL)
        ? "%s: the folder contains only shard %s; continue it with --shard %s, or combine all shards with `ordeal merge`"
            .formatted(target, stored, stored)
        : "%s: the folder contains shard %s, not %s; use a separate --folder for each shard"
            .formatted(target, stored, requested);
  }

  /** The scenarios of the objective under the chosen agent. */
  private List<TrialSet> sets(Objective objective) {
    var problems = new Problems();
    boolean simulated = environmentOptions.isSimulated(errors);
    Optional<SimulationDelays> delaysOfSets =
        simulated
            ? Optional.of(TrialOptions.readDelays(SimulationDelays.OPTION, delays, errors))
            : Optional.empty();
    List<TrialSet> sets = new ArrayList<>();
    for (Objective.ScenarioFile scenario : objective.scenarios()) {
      Scenario written = scenario.scenario();
      environmentOptions
          .appliedTo(written, problems)
          .filter(effective -> Simulation.suitsWorld(effective, simulated, problems))
          .ifPresent(effective -> {
            TrialSet set =
                TrialSet.of(scenario.path(), effective, delaysOfSets)
                    .on(environmentOptions.environment(), environmentOptions.store());
            sets.add(set);
            AgentDescription.replacedTimes(written, effective)
                .ifPresent(text ->
                    notes.add("note: %s under %s: %s".formatted(set.name(), set.agent(), text)));
          });
    }
    PublishedPasswords.check(sets, problems);
    TrialOptions.checkCopies(sets, errors, problems);
    notes.addAll(TerminalText.notes(problems));
    InputErrors.addAll(problems, errors);
    return sets;
  }
}
