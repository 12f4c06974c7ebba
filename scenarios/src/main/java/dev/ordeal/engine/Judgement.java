package dev.ordeal.engine;

import static java.util.function.Predicate.not;

import dev.ordeal.checks.AcknowledgedWritesLost;
import dev.ordeal.checks.ApplicationWrites;
import dev.ordeal.checks.Check;
import dev.ordeal.checks.Diagnosis;
import dev.ordeal.checks.Expected;
import dev.ordeal.checks.Judge;
import dev.ordeal.checks.Outcome;
import dev.ordeal.checks.Verdict;
import dev.ordeal.checks.WhileSynchronous;
import dev.ordeal.environment.HttpApplication;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.language.DefaultPromises;
import dev.ordeal.language.ModelGap;
import dev.ordeal.language.NotJudged;
import dev.ordeal.language.Scenario;
import dev.ordeal.language.WorkloadPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The verdicts on the steps and promises of a scenario, with the outcomes expected of the agent.
 */
public record Judgement(List<Verdict> verdicts, Expected expected) {
  public Judgement {
    verdicts = List.copyOf(verdicts);
  }

  /** Judges evidence by the promises of the scenario; a check that throws is inconclusive. */
  public static Judgement of(Scenario scenario, Evidence evidence) {
    List<Check> checks = new ArrayList<>(List.of(new StepsCompleted()));
    checks.addAll(scenario.promises());
    checks.removeIf(check ->
        scenario.promisedByDefault().contains(check.promise())
            && check instanceof ApplicationWrites
            && !ApplicationWrites.wasReadBackTried(evidence));
    // The scenario that carries the promises of a certificate has no steps.
    if (DefaultPromises.dependOnMode(scenario)
        || !evidence.list(Event.ReplicationChanged.class).isEmpty()) {
      checks.replaceAll(check ->
          scenario.promisedByDefault().contains(check.promise())
              ? new WhileSynchronous(check)
              : check);
    }
    List<ModelGap> reached =
        Stream.concat(
                ModelGap.recordedIn(evidence), ModelGap.unrecordedIn(evidence, scenario).stream())
            .toList();
    return new Judgement(
        Diagnosis.addTo(
                Judge.judge(checks, evidence),
                evidence,
                applicationLog(scenario),
                neverPromoted(scenario))
            .stream()
            .map(verdict -> limit(verdict, isExceeded(verdict, checks, evidence), reached))
            .map(verdict -> withHint(verdict, scenario))
            .toList(),
        expected(scenario, evidence.run().agent()));
  }

  private static Expected expected(Scenario scenario, String agent) {
    Expected stated = scenario.expectedOf(agent);
    List<String> unjudged =
        scenario.promises().stream()
            .filter(NotJudged.class::isInstance)
            .map(Check::promise)
            .toList();
    return new Expected(
        stated.breaks().stream().filter(not(unjudged::contains)).toList(),
        stated.mayBreak(),
        Stream.concat(stated.inconclusive().stream(), unjudged.stream()).toList(),
        stated.because());
  }

  private static Verdict withHint(Verdict verdict, Scenario scenario) {
    if (verdict.outcome() == Outcome.PASS
        || !scenario.promisedByDefault().contains(verdict.promise())) {
      return verdict;
    }
    String hint =
        " This is promised by default; `allow: %s` in the scenario withdraws it."
            .formatted(DefaultPromises.allowance(verdict.promise()));
    return new Verdict(
        verdict.promise(),
        verdict.bound(),
        verdict.outcome(),
        verdict.words() + hint,
        verdict.witnesses(),
        verdict.figures());
  }

  private static List<String> neverPromoted(Scenario scenario) {
    return scenario.plan().nodes().stream()
        .filter(node -> !scenario.plan().agent().canBePromoted(node))
        .map(node -> node.value())
        .toList();
  }

  private static String applicationLog(Scenario scenario) {
    return scenario
                .workload()
                .application()
                .flatMap(WorkloadPlan.ApplicationLoad::http)
                .map(HttpApplication::container)
                .orElse(null)
            instanceof HttpApplication.Service service
        ? service.name()
        : "application";
  }

  /** Whether it is broken by more than the absence of an expected loss. */
  private static boolean isExceeded(Verdict verdict, List<Check> checks, Evidence evidence) {
    return verdict.outcome() == Outcome.FAIL
        && checks.stream()
            .flatMap(Judgement::withoutMinimum)
            .filter(check -> check.promise().equals(verdict.promise()))
            .allMatch(check -> Judge.judge(check, evidence).outcome() == Outcome.FAIL);
  }

  private static Stream<Check> withoutMinimum(Check check) {
    return switch (check) {
      case AcknowledgedWritesLost(long least, long most) when least > 0 ->
          Stream.of(new AcknowledgedWritesLost(0, most));
      case ApplicationWrites(var kind, long least, long most) when least > 0 ->
          Stream.of(new ApplicationWrites(kind, 0, most));
      default -> Stream.empty();
    };
  }

  private static Verdict limit(Verdict verdict, boolean isExceeded, List<ModelGap> gaps) {
    String promise = verdict.promise();
    var settings =
        gaps.stream()
            .filter(gap -> gap.invalidates(verdict, isExceeded))
            .map(ModelGap::setting)
            .distinct()
            .toList();
    String words =
        "This promise depends on what is not modeled here: " + String.join(", ", settings) + ".";
    return settings.isEmpty()
        ? verdict
        : new Verdict(promise, verdict.bound(), Outcome.INCONCLUSIVE, words, List.of(), List.of());
  }

  /** The worst of all verdicts. */
  public Outcome outcome() {
    return Judge.overall(verdicts);
  }

  /**
   * Whether every promise was judged, except {@code old-sessions-closed}, which a random schedule
   * without a change of leader does not put to the test.
   */
  public boolean isConclusive() {
    return verdicts.stream()
        .filter(verdict -> !verdict.promise().equals("old-sessions-closed"))
        .noneMatch(verdict -> verdict.outcome() == Outcome.INCONCLUSIVE);
  }

  /** The verdicts that differ from the expected ones. */
  public List<Verdict> surprises() {
    return verdicts.stream().filter(expected::isSurprise).toList();
  }
}
