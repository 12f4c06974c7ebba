package dev.ordeal.safety;

import dev.ordeal.analysis.Overload;
import dev.ordeal.checks.ApplicationWrites;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.SafetyFact;
import dev.ordeal.safety.ObservedFact.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;

/**
 * The safety facts of one run, as they may be stated. {@link SafetyText} puts them into words.
 *
 * @param lostWrites those of Ordeal's clients and of the application together
 * @param measured what they were derived from
 * @param forbidding the promises that may forbid what happened
 * @param hasObjective whether those are the promises of a certification
 */
public record RunSafety(
    ObservedFact outage,
    ObservedFact lostWrites,
    ObservedFact primaries,
    Safety measured,
    List<String> forbidding,
    boolean hasObjective) {

  /** For a trial that could not run. */
  public static final RunSafety UNKNOWN = of(Safety.UNKNOWN, false, List.of(), false);

  /** The facts of a run that got {@code verdicts}. */
  public static RunSafety of(Evidence evidence, List<Verdict> verdicts) {
    List<String> notHeld =
        verdicts.stream()
            .filter(each -> each.outcome() != Outcome.PASS)
            .map(Verdict::promise)
            .toList();
    return of(Safety.of(evidence), true, notHeld, false);
  }

  /**
   * The facts of a certification's trial.
   *
   * @param completed whether every step was done and the environment settled
   * @param promised the names of the objective's promises
   */
  public static RunSafety ofTrial(Safety safety, boolean completed, List<String> promised) {
    return of(safety, completed, promised, true);
  }

  /** The same for a trial that has only the verdicts that its objective asked for. */
  public static RunSafety ofVerdicts(
      Map<String, Found> verdicts, boolean completed, List<String> promised) {
    Found lost = verdicts.get(Safety.LOST_WRITES);
    Found leaders = verdicts.get(Safety.LEADERS);
    return new RunSafety(
        ObservedFact.NOT_RECORDED,
        lost == null
            ? ObservedFact.NOT_RECORDED
            : withoutDetails(lost, lost.value().orElse(0) > 0, completed),
        leaders == null
            ? ObservedFact.NOT_RECORDED
            : withoutDetails(leaders, isSplit(leaders), completed),
        Safety.UNKNOWN,
        promised,
        true);
  }

  private static RunSafety of(
      Safety safety, boolean completed, List<String> forbidding, boolean hasObjective) {
    Found own = safety.lostWrites();
    Found leaders = safety.leaders();
    double lost = own.value().orElse(0) + safety.applicationLoss().value().orElse(0);
    if (safety.details().isEmpty()) {
      return new RunSafety(
          ObservedFact.NOT_RECORDED,
          withoutDetails(own, lost > 0, completed),
          withoutDetails(leaders, isSplit(leaders), completed),
          safety,
          forbidding,
          hasObjective);
    }
    SafetyDetails details = safety.details().get();
    Function<SafetyFact, Optional<String>> gap =
        fact -> Optional.ofNullable(details.notObserved().get(fact));
    return new RunSafety(
        new ObservedFact(
            details.outage().outcome() == Outcome.PASS ? State.CLEAR : State.UNKNOWN,
            details.outage().value(),
            gap.apply(SafetyFact.TIME_WITHOUT_WRITES)),
        fact(
            lost > 0,
            own.outcome() == Outcome.PASS
                || (own.outcome() != Outcome.FAIL
                    && safety.applicationLoss().outcome() == Outcome.PASS),
            OptionalDouble.of(lost),
            gap.apply(SafetyFact.LOST_WRITES),
            completed),
        fact(
            isSplit(leaders),
            leaders.outcome() == Outcome.PASS,
            leaders.value(),
            gap.apply(SafetyFact.TWO_PRIMARIES),
            completed),
        safety,
        forbidding,
        hasObjective);
  }

  private static ObservedFact fact(
      boolean isViolated,
      boolean held,
      OptionalDouble value,
      Optional<String> gap,
      boolean completed) {
    Optional<String> reason =
        gap.isPresent() || isViolated || completed
            ? gap
            : Optional.of("the scenario did not complete its steps and settle");
    return ObservedFact.of(isViolated, held && reason.isEmpty(), value, reason);
  }

  private static ObservedFact withoutDetails(Found found, boolean isViolated, boolean completed) {
    return ObservedFact.of(
        isViolated, completed && found.outcome() == Outcome.PASS, found.value(), Optional.empty());
  }

  private static boolean isSplit(Found leaders) {
    return leaders.outcome() == Outcome.FAIL || leaders.value().orElse(0) > 1;
  }

  public List<SafetyFinding> findings() {
    return SafetyText.ofRun(this);
  }

  public List<String> notTested() {
    return measured.details().map(SafetyDetails::notTested).orElse(List.of());
  }

  public Optional<Overload> overload() {
    return measured.details().flatMap(SafetyDetails::overload);
  }

  /** How long several nodes were seen to accept writes at once. */
  public double splitSeconds() {
    return measured.details().map(SafetyDetails::splitSeconds).orElse(0.0);
  }

  long lostByApplication() {
    return Math.round(measured.applicationLoss().value().orElse(0));
  }

  /** Whether rows were duplicated, out of order or from failed writes, without a loss. */
  boolean hasDamagedRows() {
    return measured.lostWrites().outcome() == Outcome.FAIL && lostWrites.count() == 0;
  }

  boolean isLossForbidden() {
    return (lostByApplication() > 0 && forbidding.contains(ApplicationWrites.Kind.LOST.promise()))
        || ((lostWrites.count() > lostByApplication() || hasDamagedRows())
            && forbidding.contains(Safety.LOST_WRITES));
  }

  boolean isSplitForbidden() {
    return forbidding.contains(Safety.LEADERS);
  }

  /** The findings of the runs together, in whose headlines a loss has its number. */
  public static List<SafetyFinding> headlines(List<RunSafety> runs) {
    return SafetyText.counted(SafetyFinding.ofRuns(runs), SafetyText.lossWithCertainty(runs));
  }

  /** Whether {@code finding} is a loss or a split brain that no promise forbids. */
  public boolean isAllowedHarm(SafetyFinding finding) {
    return finding.outcome() == Outcome.FAIL
        && !(finding.name().equals(SafetyFinding.SPLIT_BRAIN)
            ? isSplitForbidden()
            : isLossForbidden());
  }
}
