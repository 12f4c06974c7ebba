package dev.ordeal.certificate;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.analysis.Degradation;
import dev.ordeal.analysis.Run;
import dev.ordeal.checks.AcknowledgedWritesLost;
import dev.ordeal.checks.Figure;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.LeadersAtOnce;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.Sha256;
import java.nio.charset.StandardCharsets;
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
   * A promise of a scenario.
   *
   * @param scenario the name of its file without extension; the same as in {@link TrialRecord}
   * @param name {@code writes-out}
   * @param terms the value of the promise in the scenario language, {@code { at-most: 30s }}; kept
   *     evidence is judged again by it
   * @param bound the same as text, from {@link dev.ordeal.checks.Check#bound}
   * @param unit of what is measured, as in {@link dev.ordeal.checks.Figure}: {@code s} for seconds,
   *     {@code 1} for a number
   */
  public record Promise(String scenario, String name, String terms, String bound, String unit) {
    @JsonIgnore
    public boolean isTime() {
      return unit.equals("s");
    }

    /** What was measured in the trials of its scenario, in their order. */
    public double[] valuesIn(List<TrialRecord> trials) {
      return measuredIn(trials).stream().flatMapToDouble(found -> found.value().stream()).toArray();
    }

    /** The results that have a value and are conclusive, or whose value is a lower bound. */
    public List<Found> measuredIn(List<TrialRecord> trials) {
      return trials.stream()
          .filter(trial -> trial.scenario().equals(scenario))
          .flatMap(trial -> Stream.ofNullable(trial.promises().get(name)))
          .filter(found ->
              found.value().isPresent()
                  && (found.outcome() != Outcome.INCONCLUSIVE || found.isLowerBound()))
          .toList();
    }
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

    /** A promise of the objective. */
    public InEveryTrial(
        Promise promise, int trialsPlayed, int broken, int inconclusive, Result result) {
      this(promise, trialsPlayed, broken, inconclusive, result, Optional.empty());
    }
  }

  /**
   * What was measured in all trials, in the unit of the promise.
   *
   * @param bound the promised bound, as a number
   * @param greatest the greatest value of all trials
   * @param quantiles in the order of their shares
   */
  public record Distribution(
      double bound,
      double greatest,
      List<Quantile> quantiles,
      Optional<Boolean> greatestIsLowerBound) {
    public Distribution {
      quantiles = List.copyOf(quantiles);
      requireFinite(bound, greatest);
    }

    /** Of exact values. */
    public Distribution(double bound, double greatest, List<Quantile> quantiles) {
      this(bound, greatest, quantiles, Optional.empty());
    }

    /** The greatest value, with its certainty. */
    public Figure maximum(String unit) {
      return figure(greatest, unit, greatestIsLowerBound);
    }
  }

  /**
   * A quantile with its distribution-free confidence limits. Each limit is one-sided, as is the
   * test of an objective; in certificates of version 1 they are a two-sided interval.
   *
   * @param share from 0 to 1: 0.5 for the median
   * @param atLeast the lower limit; empty if there are too few trials for one
   * @param atMost the upper limit; empty if too few trials have an exact value
   */
  public record Quantile(
      double share,
      double value,
      OptionalDouble atLeast,
      OptionalDouble atMost,
      Optional<Boolean> valueIsLowerBound) {
    public Quantile {
      requireFinite(share, value, atLeast.orElse(0), atMost.orElse(0));
    }

    /** Of exact values. */
    public Quantile(double share, double value, OptionalDouble atLeast, OptionalDouble atMost) {
      this(share, value, atLeast, atMost, Optional.empty());
    }

    /** The value, with its certainty. */
    public Figure figure(String unit) {
      return Certification.figure(value, unit, valueIsLowerBound);
    }
  }

  /**
   * One trial.
   *
   * @param scenario the name of its file without extension
   * @param offsetSeconds the random delay before the first step
   * @param outcome the worst of its promises; inconclusive if it could not be run
   * @param promises what was found, by the name of the promise; empty if it could not be run
   * @param words why it was broken or inconclusive; empty if every promise held
   * @param kept the run folder, if it was kept
   * @param safety empty in trials of releases that did not record it
   */
  public record TrialRecord(
      String scenario,
      long seed,
      double offsetSeconds,
      Outcome outcome,
      SortedMap<String, Found> promises,
      String words,
      Optional<KeptEvidence> kept,
      Optional<Safety> safety) {
    public TrialRecord {
      promises = new TreeMap<>(promises);
      requireFinite(offsetSeconds);
    }

    /** Whether every step was done and the environment settled. */
    public boolean storyHeld() {
      return !promises.isEmpty() && !words.startsWith("story: ");
    }

    public TrialRecord with(Safety evaluated) {
      return new TrialRecord(
          scenario, seed, offsetSeconds, outcome, promises, words, kept, Optional.of(evaluated));
    }
  }

  /**
   * What is evaluated in every run, whatever is promised.
   *
   * @param lostWrites the verdict of {@code acknowledged-writes-lost: { exactly: 0 }}
   * @param leaders the verdict of {@code leaders-at-once: { at-most: 1 }}
   * @param degradedSeconds how long service was degraded, if that was much longer than writes were
   *     out
   * @param details empty without evidence, and in certificates before version 3
   */
  public record Safety(
      Found lostWrites,
      Found leaders,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Double> degradedSeconds,
      @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<SafetyDetails> details) {
    public static final String LOST_WRITES = "acknowledged-writes-lost";
    public static final String LEADERS = "leaders-at-once";

    /** For a trial of which nothing else is known. */
    public Safety(Found lostWrites, Found leaders) {
      this(lostWrites, leaders, Optional.empty(), Optional.empty());
    }

    /** For a trial without readable evidence. */
    public static final Safety UNKNOWN = new Safety(Found.UNKNOWN, Found.UNKNOWN);

    /** The only computation of the safety facts; every output shows its result. */
    public static Safety of(Evidence evidence) {
      Run run = Run.of(evidence);
      Verdict lost = Judge.judge(new AcknowledgedWritesLost(0, 0), run);
      Verdict leaders = Judge.judge(new LeadersAtOnce(1), run);
      return new Safety(
          Found.of(lost),
          Found.of(leaders),
          Degradation.beyondOutage(run).map(found -> found.lengthNs() / 1e9),
          Optional.of(SafetyDetails.of(run, lost, leaders)));
    }

    /** The same with the violations of {@code other}, and with its details if there are none. */
    public Safety withViolationsOf(Safety other) {
      return new Safety(
          lostWrites.withViolationOf(other.lostWrites),
          leaders.withViolationOf(other.leaders),
          degradedSeconds,
          details
              .map(own -> other.details.map(own::withViolationsOf).orElse(own))
              .or(other::details));
    }

    /** Whether writes were lost or damaged, or there was split brain. */
    public boolean hasViolation() {
      return Stream.of(lostWrites, leaders, applicationLoss())
          .anyMatch(found -> found.outcome() == Outcome.FAIL);
    }

    /** Unknown if the run had no application. */
    public Found applicationLoss() {
      return details.flatMap(SafetyDetails::applicationLoss).orElse(Found.UNKNOWN);
    }
  }

  /**
   * The result of one promise in one trial.
   *
   * @param value in the unit of the promise; empty if it is unknown
   * @param atLeast present if the value is a lower bound; never before version 4
   */
  public record Found(Outcome outcome, OptionalDouble value, Optional<Boolean> atLeast) {
    static final Found UNKNOWN = new Found(Outcome.INCONCLUSIVE, OptionalDouble.empty());

    public Found {
      requireFinite(value.orElse(0));
    }

    /** With an exact value, or none. */
    public Found(Outcome outcome, OptionalDouble value) {
      this(outcome, value, Optional.empty());
    }

    @JsonIgnore
    public boolean isLowerBound() {
      return atLeast.orElse(false);
    }

    /** The value, with its certainty. */
    public Figure figure(String unit) {
      return Certification.figure(value.orElse(Double.NaN), unit, atLeast);
    }

    Found withViolationOf(Found other) {
      if (other.outcome != Outcome.FAIL) {
        return this;
      }
      Found greater = other.value.orElse(-1) > value.orElse(-1) ? other : this;
      return new Found(Outcome.FAIL, greater.value, greater.atLeast);
    }

    /** The outcome of {@code verdict}, with the figure that was compared with the bound. */
    public static Found of(Verdict verdict) {
      Optional<Figure> figure = ComparedFigure.of(verdict);
      return new Found(
          verdict.outcome(),
          figure.stream().mapToDouble(Figure::value).findFirst(),
          figure.filter(Figure::isLowerBound).map(_ -> true));
    }
  }

  private static Figure figure(double value, String unit, Optional<Boolean> isLowerBound) {
    var exact = new Figure("", value, unit);
    return isLowerBound.orElse(false) ? exact.asLowerBound() : exact;
  }

  /**
   * A run folder that was kept.
   *
   * @param path relative to the folder of the certificate, with slashes
   * @param sha256 the hash of its file {@code SHA256SUMS}, which has the hashes of all others: see
   *     {@link dev.ordeal.evidence.RunFolder#sha256}
   */
  public record KeptEvidence(String path, String sha256) {
    public KeptEvidence {
      requirePath(path);
    }
  }

  /**
   * What was tested.
   *
   * @param world {@code containers} or {@code simulated}
   * @param agent the agent with its times: {@code patroni:20/1/3}
   * @param agentTimingSeconds {@code ttl}, {@code loop_wait}, {@code retry_timeout}
   * @param versions of server, agent, store, proxy and Ordeal, as in {@code run.json}
   * @param files scenarios, environment, configuration and objectives, with their text
   */
  public record Tested(
      String world,
      String agent,
      SortedMap<String, Double> agentTimingSeconds,
      SortedMap<String, String> versions,
      List<TestedFile> files) {
    public Tested {
      agentTimingSeconds = new TreeMap<>(agentTimingSeconds);
      versions = new TreeMap<>(versions);
      files = List.copyOf(files);
      require(!files.isEmpty(), "a certificate needs the texts of the tested files");
    }

    @JsonIgnore
    public boolean isSimulated() {
      return world.equals("simulated");
    }
  }

  /** The purpose of a {@link TestedFile}. */
  public enum FileKind {
    OBJECTIVES,
    SCENARIO,
    ENVIRONMENT,
    CONFIGURATION
  }

  /**
   * A file that decided what was tested.
   *
   * @param path relative to the folder of the certificate, with slashes, so that a change of the
   *     file is noticed; the bare name if it is part of Ordeal
   * @param sha256 of the text in UTF-8
   */
  public record TestedFile(FileKind kind, String path, String sha256, String text) {
    public TestedFile {
      requirePath(path);
    }

    public static TestedFile of(FileKind kind, String path, String text) {
      return new TestedFile(kind, path, Sha256.of(text.getBytes(StandardCharsets.UTF_8)), text);
    }
  }

  /**
   * The error of the instrument: outages of known length, compared with what was measured.
   *
   * @param outages how many were planted
   * @param worstSeconds the error with the largest absolute value; negative if measured too short
   * @param toleranceSeconds the error that is allowed
   */
  public record InstrumentError(
      Instant measured, int outages, double worstSeconds, double toleranceSeconds) {
    public InstrumentError {
      requireCounts(outages);
      requireFinite(worstSeconds, toleranceSeconds);
    }

    public boolean withinTolerance() {
      return outages > 0 && Math.abs(worstSeconds) <= toleranceSeconds;
    }
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }

  private static void requirePath(String path) {
    require(!path.isBlank() && path.indexOf('\0') < 0, "a file needs a name");
  }

  private static void requireCounts(int... counts) {
    for (int count : counts) {
      require(count >= 0 && count <= MAX_TRIALS, "invalid number of trials: " + count);
    }
  }

  private static void requireFinite(double... values) {
    for (double value : values) {
      require(Double.isFinite(value), "invalid measured value: " + value);
    }
  }
}
