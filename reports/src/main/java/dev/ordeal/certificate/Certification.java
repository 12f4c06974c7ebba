package dev.ordeal.certificate;

import static dev.ordeal.certificate.Validation.require;
import static dev.ordeal.certificate.Validation.requireCounts;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The content of a certificate: the objectives, every trial, what was tested on which machine, and
 * what was not shown. The signed data and the page are both made from it.
 *
 * @param schema the version of this record, {@link #SCHEMA}
 * @param name the title, as given in the objective file
 * @param objectives promises that must hold in a share of all trials
 * @param inEveryTrial promises that must hold in every trial
 * @param trials all trials in the order in which they ran, inconclusive ones included
 * @param machine CPUs, memory, kernel, engine; as in {@code run.json}
 * @param instrument the measuring error on the same day; empty for simulated trials
 * @param notShown one sentence for each thing that the trials did not show
 * @param plan empty in certificates of version 1
 */
public record Certification(
    int schema,
    String name,
    Instant started,
    Instant ended,
    Instant validUntil,
    List<Objective> objectives,
    List<InEveryTrial> inEveryTrial,
    List<TrialRecord> trials,
    Tested tested,
    SortedMap<String, String> machine,
    Optional<InstrumentError> instrument,
    List<String> notShown,
    Optional<Plan> plan) {
  /** The version of the records that this Ordeal writes. */
  public static final int SCHEMA = 4;

  /** The largest number of trials in one certificate. */
  public static final int MAX_TRIALS = 20_000;

  public Certification {
    objectives = List.copyOf(objectives);
    inEveryTrial = List.copyOf(inEveryTrial);
    trials = List.copyOf(trials);
    machine = new TreeMap<>(machine);
    notShown = List.copyOf(notShown);
    require(
        trials.size() <= MAX_TRIALS, "a certificate can hold at most " + MAX_TRIALS + " trials");
    require(!objectives.isEmpty() || !inEveryTrial.isEmpty(), "a certificate needs an objective");
    require(!ended.isBefore(started), "the trials ended before they started");
  }

  /**
   * What was fixed before the first trial, in addition to the objectives.
   *
   * @param firstSeed the seed of the first trial of each scenario; each further one has the next
   * @param earlierAttempts what the signer declared about earlier certifications of this objective;
   *     empty if the certification began before that could be declared
   * @param recordedAttempts those that Ordeal recorded for the signing key; empty if it kept no
   *     record
   */
  public record Plan(
      long firstSeed,
      Optional<List<String>> earlierAttempts,
      Optional<List<EarlierAttempt>> recordedAttempts) {}

  /**
   * Whether it is of a version that has lower bounds, the scenarios' safety promises, and a test of
   * independence that decides.
   */
  public boolean hasCertainty() {
    return schema > 3;
  }

  /** The first planned seed; in certificates of version 1, the lowest one that was run. */
  public long firstSeed() {
    return plan.map(Plan::firstSeed)
        .orElseGet(() -> trials.stream().mapToLong(TrialRecord::seed).min().orElse(0));
  }

  Certification with(List<Objective> otherObjectives) {
    return new Certification(
        schema,
        name,
        started,
        ended,
        validUntil,
        otherObjectives,
        inEveryTrial,
        trials,
        tested,
        machine,
        instrument,
        notShown,
        plan);
  }

  /** All promises of all scenarios. */
  public List<Promise> promises() {
    return Stream.concat(
            objectives.stream().map(Objective::promise),
            inEveryTrial.stream().map(InEveryTrial::promise))
        .toList();
  }

  List<Result> results() {
    return Stream.concat(
            objectives.stream().map(Objective::result),
            inEveryTrial.stream().map(InEveryTrial::result))
        .toList();
  }

  /** The worst result of all objectives and promises. */
  public Result result() {
    return results().stream().max(Result::compareTo).orElse(Result.NOT_SHOWN);
  }

  /** Whether every measured time is farther from its bound than {@code error}. */
  boolean hasSameResultsDespite(InstrumentError error) {
    return nearestTimeToBound().orElse(0) > Math.abs(error.worstSeconds());
  }

  /**
   * The smallest difference between a measured time and its bound, in seconds; empty if it is
   * unknown.
   */
  OptionalDouble nearestTimeToBound() {
    boolean hasUnknownBound =
        inEveryTrial.stream().anyMatch(each -> each.promise().isTime())
            || objectives.stream()
                .anyMatch(each -> each.promise().isTime() && each.distribution().isEmpty());
    return hasUnknownBound
        ? OptionalDouble.empty()
        : objectives.stream()
            .filter(each -> each.promise().isTime())
            .flatMapToDouble(this::timesToBound)
            .min();
  }

  private DoubleStream timesToBound(Objective objective) {
    double bound = objective.distribution().orElseThrow().bound();
    return trials.stream()
        .filter(trial -> trial.scenario().equals(objective.promise().scenario()))
        .flatMap(trial -> Stream.ofNullable(trial.promises().get(objective.promise().name())))
        .flatMapToDouble(found -> found.value().stream())
        .map(value -> Math.abs(value - bound));
  }

  /** The result of an objective, from best to worst. */
  public enum Result {
    /** The promise is kept as often as was asked for, at the confidence that was asked for. */
    SHOWN,
    /** The trials show neither that the promise is kept nor that it is not. */
    NOT_SHOWN,
    /** The trials show that the promise is not kept as often as was asked for. */
    REFUTED
  }

  /**
   * A promise that must hold in a share of all trials.
   *
   * @param share from 0 to 1: 0.99 for 99 %
   * @param confidence from 0 to 1
   * @param trialsPlanned fixed before the first trial, as is {@code missesAllowed}
   * @param misses the trials in which the promise was broken
   * @param inconclusive the trials in which the promise was inconclusive
   * @param distribution of what was measured; empty if the promise has no figure to compare, or no
   *     trial measured one
   */
  public record Objective(
      Promise promise,
      double share,
      double confidence,
      int trialsPlanned,
      int missesAllowed,
      int trialsPlayed,
      int misses,
      int inconclusive,
      Result result,
      Optional<Distribution> distribution) {
    public Objective {
      require(
          share > 0 && share <= 1, "the share must be greater than 0 and at most 1, not " + share);
      require(confidence > 0 && confidence < 1, "the confidence must be between 0 and 1");
      requireCounts(trialsPlanned, missesAllowed, trialsPlayed, misses, inconclusive);
    }
  }

  /**
   * A promise that must hold in every trial; {@code broken} is refuted by one trial.
   *
   * @param ofScenario present for a safety promise of the scenario, which the objective does not
   *     name
   */
  public record InEveryTrial(
      Promise promise,
      int trialsPlayed,
      int broken,
      int inconclusive,
      Result result,
      Optional<Boolean> ofScenario) {
    public InEveryTrial {
      requireCounts(trialsPlayed, broken, inconclusive);
    }
  }
}
