package dev.ordeal.certify;

import dev.ordeal.certificate.Certification.Result;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The results of a certification's trials so far. */
public final class CertificationProgress {
  private final CertificationPlan plan;
  private final SortedMap<String, TrialCount> counts = new TreeMap<>();
  private final Set<String> recorded = new HashSet<>();

  public CertificationProgress(CertificationPlan plan, List<StoredTrial> trials) {
    this.plan = plan;
    trials.forEach(this::add);
  }

  void add(StoredTrial trial) {
    String scenario = trial.trial().scenario();
    recorded.add(key(scenario, trial.trial().seed()));
    for (PlannedPromise promise : plan.promisesOf(scenario)) {
      TrialCount count = count(scenario, promise).with(trial.outcomeOf(promise));
      counts.put(key(scenario, promise.name()), count);
    }
  }

  private static String key(String scenario, Object of) {
    return scenario + " " + of;
  }

  public boolean hasRun(String scenario, long seed) {
    return recorded.contains(key(scenario, seed));
  }

  public TrialCount count(String scenario, PlannedPromise promise) {
    return counts.getOrDefault(key(scenario, promise.name()), TrialCount.NONE);
  }

  private Optional<Result> decided(String scenario, PlannedPromise promise) {
    return promise.plan().decided(count(scenario, promise));
  }

  /** The result of a promise: not shown as long as nothing is decided. */
  public Result result(String scenario, PlannedPromise promise) {
    return decided(scenario, promise).orElse(Result.NOT_SHOWN);
  }

  /** The worst result of all promises in all scenarios. */
  public Result result() {
    return plan.scenarios().stream()
        .flatMap(scenario ->
            plan.promisesOf(scenario).stream().map(promise -> result(scenario, promise)))
        .max(Result::compareTo)
        .orElseThrow();
  }

  /**
   * Whether no further trial of a scenario is needed: every promise with a share is decided, and
   * the rest cannot make the result of the scenario any better or worse; or too many trials were
   * inconclusive.
   */
  public boolean hasEnded(String scenario) {
    List<Optional<Result>> results =
        plan.promisesOf(scenario).stream().map(promise -> decided(scenario, promise)).toList();
    boolean isRefuted = results.contains(Optional.of(Result.REFUTED));
    boolean isDecided =
        plan.promisesOf(scenario).stream()
            .allMatch(promise ->
                decided(scenario, promise).isPresent() || (isRefuted && promise.share().isEmpty()));
    return isDecided || hasTooManyInconclusive(scenario);
  }

  /** Whether a scenario ended because too many trials were inconclusive. */
  public boolean hasTooManyInconclusive(String scenario) {
    return plan.promisesOf(scenario).stream()
        .anyMatch(promise -> count(scenario, promise).inconclusive() >= plan.inconclusiveLimit());
  }

  /** Whether every scenario has ended. */
  public boolean hasEnded() {
    return plan.scenarios().stream().allMatch(this::hasEnded);
  }
}
