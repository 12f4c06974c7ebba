package dev.ordeal.certify;

import dev.ordeal.certificate.KeptEvidence;
import dev.ordeal.certificate.TrialRecord;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.engine.ScenarioEngine;
import dev.ordeal.engine.StepsCompleted;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.StoredJson;
import dev.ordeal.safety.Found;
import dev.ordeal.safety.Safety;
import dev.ordeal.trials.FinishedTrial;
import dev.ordeal.trials.TrialSet;
import dev.ordeal.world.RealWorld;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Builds the stored record of each finished trial of a certification, with its outcome and whether
 * its evidence is kept.
 *
 * @param folder the folder of the certification
 */
record TrialRecorder(CertificationPlan plan, Path folder) {

  /** Kept run folders with lost writes, and with split brain, beyond those kept anyway. */
  private static final int UNSAFE_SAMPLE = 10;

  /**
   * @param earlier the trials that were recorded before
   */
  StoredTrial record(
      FinishedTrial finished,
      UnrecordedTrial run,
      Instant started,
      Duration took,
      List<StoredTrial> earlier) {
    List<Verdict> verdicts =
        finished.judgement().map(judgement -> judgement.verdicts()).orElse(List.of());
    boolean completed =
        verdicts.stream()
            .anyMatch(each ->
                each.promise().equals(StepsCompleted.PROMISE) && each.outcome() == Outcome.PASS);
    var found = new TreeMap<String, Found>();
    var figures = new TreeMap<String, List<Figure>>();
    for (Verdict verdict : verdicts) {
      if (!verdict.promise().equals(StepsCompleted.PROMISE)) {
        found.put(verdict.promise(), Found.of(verdict));
        figures.put(
            verdict.promise(), verdict.figures().stream().filter(Figure::hasValue).toList());
      }
    }
    Outcome outcome =
        found.values().stream()
            .map(Found::outcome)
            .reduce(completed ? Outcome.PASS : Outcome.INCONCLUSIVE, Outcome::worse);
    Safety safety = run.safety(finished);
    List<Safety> before =
        earlier.stream()
            .map(StoredTrial::trial)
            .filter(trial -> trial.scenario().equals(finished.set().name()))
            .flatMap(trial -> trial.safety().stream())
            .toList();
    boolean isKept =
        outcome != Outcome.PASS
            || plan.isSampled(finished.seed())
            || isEarlyFailure(Safety::lostWrites, safety, before)
            || isEarlyFailure(Safety::applicationLoss, safety, before)
            || isEarlyFailure(Safety::leaders, safety, before)
            || (safety.degradedSeconds().isPresent()
                && before.stream().filter(each -> each.degradedSeconds().isPresent()).count()
                    < UNSAFE_SAMPLE);
    return new StoredTrial(
        new TrialRecord(
            finished.set().name(),
            finished.seed(),
            offset(finished.set(), finished.seed()).toNanos() / 1e9,
            outcome,
            completed,
            found,
            explanation(finished, verdicts),
            isKept ? kept(finished.folder()) : Optional.empty(),
            Optional.of(safety)),
        figures,
        started,
        took.toMillis() / 1e3,
        run.wasCutOff(),
        machine(finished.folder()));
  }

  private static boolean isEarlyFailure(
      Function<Safety, Found> part, Safety safety, List<Safety> before) {
    return part.apply(safety).outcome() == Outcome.FAIL
        && before.stream().map(part).filter(found -> found.outcome() == Outcome.FAIL).count()
            < UNSAFE_SAMPLE;
  }

  private static String explanation(FinishedTrial finished, List<Verdict> verdicts) {
    return finished.judgement().isEmpty()
        ? "The trial could not run: " + finished.failure()
        : verdicts.stream()
            .filter(verdict -> verdict.outcome() != Outcome.PASS)
            .map(verdict -> verdict.promise() + ": " + verdict.words())
            .collect(Collectors.joining(" "));
  }

  static Duration offset(TrialSet set, long seed) {
    return ScenarioEngine.offset(set.scenario(), RealWorld.of(seed));
  }

  private Optional<KeptEvidence> kept(Path run) {
    return new RunFolder(run)
        .sha256()
        .map(hash -> new KeptEvidence(folder.relativize(run).toString().replace('\\', '/'), hash));
  }

  private static Optional<TestMachine> machine(Path run) {
    Path file = new RunFolder(run).description();
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    RunDescription description =
        StoredJson.read(file, StoredJson.PARTIAL, RunDescription.class, Event.SCHEMA);
    return Optional.of(
        new TestMachine(description.versions(), description.machine(), description.agentTiming()));
  }
}
