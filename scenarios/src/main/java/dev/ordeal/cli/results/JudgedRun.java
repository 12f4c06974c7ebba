package dev.ordeal.cli.results;

import dev.ordeal.certify.CertificationPlan;
import dev.ordeal.certify.CertificationState;
import dev.ordeal.certify.KeptRuns;
import dev.ordeal.certify.ObjectiveReader;
import dev.ordeal.engine.Judgement;
import dev.ordeal.engine.RunCaveats;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.UnreadableEvidence;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.ScenarioReader;
import dev.ordeal.safety.RunSafety;
import dev.ordeal.trials.KeptEnvironment;
import dev.ordeal.trials.StoreChoice;
import dev.ordeal.trials.StoredPage;
import dev.ordeal.yaml.Located;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problem;
import dev.ordeal.yaml.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A stored run that was judged again.
 *
 * @param file the scenario file with the promises
 * @param judgedByOther the scenario with the promises, if it is not the one that was run
 * @param note on the promises, if the run is a trial of a certification
 */
public record JudgedRun(
    Path folder,
    Path file,
    Scenario scenario,
    Evidence evidence,
    Judgement judgement,
    Optional<ReplacementScenario> judgedByOther,
    Optional<String> note,
    RunSafety safety) {

  /**
   * Empty if the run cannot be judged.
   *
   * @param replacement judges by the promises of this file instead of the run's
   * @param errors receives a line for every reason why it cannot be judged
   */
  public static Optional<JudgedRun> of(Path folder, Optional<Path> replacement, List<String> errors)
      throws IOException {
    var run = new RunFolder(folder);
    Evidence evidence;
    try {
      evidence = run.read();
    } catch (UnreadableEvidence unreadable) {
      errors.add(String.valueOf(unreadable.getMessage()));
      return Optional.empty();
    }
    List<String> changes = run.changes();
    if (!changes.isEmpty()) {
      errors.addAll(changes);
      return Optional.empty();
    }
    Path file = replacement.orElseGet(() -> folder.resolve(evidence.run().scenarioFile()));
    var problems = new Problems();
    Optional<CertificationPlan> plan =
        KeptRuns.certificationOf(folder)
            .filter(_ -> replacement.isEmpty())
            .map(CertificationState::readPlan);
    Optional<Scenario> scenario = read(file, plan, Optional.empty(), problems);
    Optional<Located<String>> chosen =
        chosenEnvironment(folder, evidence.run(), scenario, replacement);
    if (chosen.isPresent()) {
      problems = new Problems();
      scenario = read(file, plan, chosen, problems);
    }
    if (scenario.isEmpty()) {
      problems.inOrder().stream().map(Problem::toString).forEach(errors::add);
      return Optional.empty();
    }
    Optional<ReplacementScenario> judgedByOther =
        ReplacementScenario.of(file, scenario.get(), evidence.run());
    if (judgedByOther.isPresent() && replacement.isEmpty()) {
      errors.add(judgedByOther.get().changedError());
      return Optional.empty();
    }
    Scenario read = onStoreOf(evidence.run(), scenario.get());
    Optional<ObjectiveOfRun> objective =
        replacement.isEmpty() ? ObjectiveOfRun.of(folder, read, evidence) : Optional.empty();
    Judgement judgement =
        objective.map(ObjectiveOfRun::judgement).orElseGet(() -> Judgement.of(read, evidence));
    return Optional.of(
        new JudgedRun(
            folder,
            file,
            objective.map(ObjectiveOfRun::scenario).orElse(read),
            evidence,
            judgement,
            judgedByOther,
            objective.map(ObjectiveOfRun::note),
            objective
                .map(each -> each.safety(folder))
                .orElseGet(
                    () -> RunSafety.of(RunCaveats.addedTo(evidence, read), judgement.verdicts()))));
  }

  /**
   * A trial of a certification ran in the environment of its objective. The text of an objective
   * that was made from options may not be valid YAML; it changes no setting.
   */
  private static Optional<Scenario> read(
      Path file,
      Optional<CertificationPlan> plan,
      Optional<Located<String>> environment,
      Problems problems) {
    var reader = new ObjectiveReader(file.resolveSibling(""), environment);
    return plan.flatMap(found -> reader.readKept(found, file, new Problems()))
        .or(() ->
            environment.isPresent()
                ? KeptEnvironment.read(file, environment.get(), problems)
                : ScenarioReader.read(file, problems));
  }

  /** What a scenario expects may depend on the store. */
  private static Scenario onStoreOf(RunDescription run, Scenario own) {
    return StoreChoice.chosenFor(run, own.plan())
        .flatMap(choice -> choice.of(own, new Problems()))
        .orElse(own);
  }

  /**
   * The environment that was chosen for the run instead of the scenario's own, which may be missing
   * in the run folder; empty if there was none.
   */
  private static Optional<Located<String>> chosenEnvironment(
      Path folder, RunDescription run, Optional<Scenario> scenario, Optional<Path> replacement) {
    if ((scenario.isPresent() && replacement.isPresent())
        || KeptEnvironment.isFoundBy(scenario, run)) {
      return Optional.empty();
    }
    Path kept = KeptEnvironment.file(folder, run);
    return Files.exists(kept)
        ? Optional.of(
            new Located<>(
                new Position(kept.toString(), 1, 1), kept.toAbsolutePath().normalize().toString()))
        : Optional.empty();
  }

  /** Rewrites the page of the run and returns its path. */
  public Path writePage() {
    return StoredPage.write(
        new RunFolder(folder), scenario, evidence, judgement, StoredPage.details(scenario, safety));
  }
}
