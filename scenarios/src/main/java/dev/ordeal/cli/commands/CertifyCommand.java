package dev.ordeal.cli.commands;

import dev.ordeal.certificate.SigningKey;
import dev.ordeal.certify.CertificationPlan;
import dev.ordeal.certify.CertificationReport;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.certify.KeptRuns;
import dev.ordeal.certify.Objective;
import dev.ordeal.certify.PublishedPasswords;
import dev.ordeal.certify.Shard;
import dev.ordeal.cli.options.ChosenEnvironment;
import dev.ordeal.cli.options.ClusterOption;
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
import dev.ordeal.trials.AgentChoice;
import dev.ordeal.trials.AgentDescription;
import dev.ordeal.trials.Simulation;
import dev.ordeal.trials.SimulationDelays;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import dev.ordeal.yaml.Problems;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Plays the trials that show or refute an objective, and writes a certificate. */
@Command(
    name = "certify",
    mixinStandardHelpOptions = true,
    description = {
      "Plays as many trials as it takes to show how often promises are kept, and writes a signed"
          + " certificate.",
      "The number is fixed before the first trial. After an interruption the same command"
          + " continues.",
      "Exit code 0: everything was shown, or all trials of a shard were played; 1: a promise was"
          + " refuted; 3: something was neither shown nor refuted."
    })
public final class CertifyCommand implements Callable<Integer> {
  @Mixin private ObjectiveArguments objectiveArguments = new ObjectiveArguments();

  @Mixin private EnvironmentOptions environmentOptions = new EnvironmentOptions();

  @Mixin private ClusterOption cluster = new ClusterOption();

  @Option(
      names = SimulationDelays.OPTION,
      paramLabel = "FILE",
      description = "Delays of the simulation, from `ordeal calibrate`.")
  private @Nullable Path delays;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "First seed, then counted up (default: random).")
  private @Nullable Long seed;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description =
          "Plays every Nth trial only, beginning with the Ith. All shards need the same --seed;"
              + " `ordeal merge` combines their folders.")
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
          "Private key that signs, created if missing (default:"
              + " ~/.config/ordeal/certificate-key.pem).")
  private Path key = SigningKey.usualFile();

  @Option(
      names = "--earlier-attempt",
      paramLabel = "TEXT",
      description =
          "How an earlier certification of this objective ended; the certificate states it."
              + " Repeatable.")
  private List<String> earlierAttempts = List.of();

  private final SequencedSet<String> notes = new LinkedHashSet<>();

  @Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    List<String> errors = new ArrayList<>();
    var problems = new Problems();
    Optional<ChosenEnvironment> chosen = environmentOptions.chosenEnvironment(problems);
    problems.inOrder().stream().map(TrialOptions::line).forEach(errors::add);
    Optional<Objective> objective =
        errors.isEmpty() ? objectiveArguments.read(chosen, errors) : Optional.empty();
    List<TrialSet> sets = objective.map(found -> sets(found, errors)).orElse(List.of());
    cluster.check(sets, errors);
    Optional<Shard> part = Shard.read(shard);
    if (part.isEmpty()) {
      errors.add("--shard: `" + shard + "` is no shard; as 1/4, 2/4, 3/4 and 4/4");
    } else if (part.get().of() > 1 && seed == null) {
      errors.add("--seed: all shards need the same one; as --seed 1");
    }
    Path place =
        folder == null ? Path.of("runs", "certification-" + objectiveArguments.name()) : folder;
    OutputFolder.problem("--folder", place).ifPresent(errors::add);
    if (!errors.isEmpty()) {
      return InputErrors.report(spec.commandLine(), errors);
    }
    Optional<CertificationState.Content> begun =
        CertificationState.isIn(place)
            ? Optional.of(CertificationState.read(place))
            : Optional.empty();
    long first =
        seed != null
            ? seed
            : begun.map(content -> content.plan().firstSeed()).orElseGet(Seeds::random);
    World clocks = RealWorld.of(first);
    var plan =
        CertificationPlan.of(
            objective.orElseThrow(),
            sets,
            first,
            part.orElseThrow(),
            cluster.isSame(),
            earlierAttempts.isEmpty()
                ? begun.flatMap(content -> content.plan().earlierAttempts()).orElse(List.of())
                : earlierAttempts,
            clocks.wallClock());
    Optional<String> difference = begun.flatMap(content -> content.refusalOf(plan));
    if (difference.isPresent()) {
      return InputErrors.report(
          spec.commandLine(),
          List.of(
              "%s: it holds another certification: %s; another --folder begins a new one"
                  .formatted(place, difference.get())));
    }
    if (begun.isPresent()) {
      Shard stored = begun.get().plan().shard();
      if (!stored.equals(plan.shard())) {
        return InputErrors.report(
            spec.commandLine(), List.of(otherShard(place, stored, plan.shard())));
      }
      CertificationReport.requireConsistent(begun.get(), place);
      KeptRuns.checked(begun.get(), place);
    }
    // Read or made before hours of trials, not after them. Shards are signed when they are merged.
    Optional<SigningKey> signingKey =
        part.get().of() == 1 ? Optional.of(SigningKey.at(key)) : Optional.empty();
    PrintWriter out = spec.commandLine().getOut();
    notes.forEach(out::println);
    try (var state =
        begun.isPresent()
            ? CertificationState.open(place)
            : CertificationState.begin(place, plan)) {
      if (!new CertificationSession(state, sets, clocks, out).play()) {
        return ExitCode.INCONCLUSIVE.number();
      }
      if (signingKey.isEmpty()) {
        new CertificationPrinter(out, state.plan()).printSafety(state.trials());
        out.println(
            "Shard %s is complete; `ordeal merge FOLDER... --into FOLDER` combines all shards."
                .formatted(state.plan().shard()));
        return ExitCode.HELD.number();
      }
      var content = new CertificationState.Content(state.plan().locatedAs(plan), state.trials());
      return CertificateOutput.write(content, place, signingKey.get(), out).number();
    }
  }

  private static String otherShard(Path place, Shard stored, Shard asked) {
    if (stored.equals(Shard.ALL)) {
      return "%s: it holds a whole certification, not shard %s; another --folder for each shard"
          .formatted(place, asked);
    }
    return asked.equals(Shard.ALL)
        ? "%s: it holds only shard %s; --shard %s continues it, `ordeal merge` combines all shards"
            .formatted(place, stored, stored)
        : "%s: it holds shard %s, not %s; another --folder for each shard"
            .formatted(place, stored, asked);
  }

  /** The scenarios of the objective under the chosen agent. */
  private List<TrialSet> sets(Objective objective, List<String> errors) {
    var problems = new Problems();
    boolean simulated = environmentOptions.isSimulated(errors);
    Optional<SimulationDelays> delaysOfSets =
        simulated ? Optional.of(TrialOptions.readDelays(delays, errors)) : Optional.empty();
    List<TrialSet> sets = new ArrayList<>();
    for (Objective.ScenarioFile scenario : objective.scenarios()) {
      Scenario written = scenario.scenario();
      AgentChoice.under(environmentOptions.agent(), written, problems)
          .filter(played -> !simulated || Simulation.takes(played, problems))
          .ifPresent(played -> {
            TrialSet set =
                TrialSet.of(scenario.path(), played, delaysOfSets)
                    .on(environmentOptions.environment());
            sets.add(set);
            AgentDescription.replacedTimes(written, played)
                .ifPresent(text ->
                    notes.add("note: %s under %s: %s".formatted(set.name(), set.agent(), text)));
          });
    }
    PublishedPasswords.check(sets, problems);
    TrialOptions.checkCopies(sets, errors, problems);
    notes.addAll(TerminalText.notes(problems));
    problems.inOrder().stream().map(TrialOptions::line).distinct().forEach(errors::add);
    return sets;
  }
}
