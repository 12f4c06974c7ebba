package dev.ordeal.assess;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.Finding;
import dev.ordeal.assess.advice.Risk;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.advice.Weakness;
import dev.ordeal.assess.failures.Forecast;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Patch;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.assess.input.UnappliedSetting;
import dev.ordeal.assess.rules.Rules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies the catalogue of rules to a cluster. Each rule advises for the cluster as the advice of
 * the earlier rules leaves it, and a weakness that advice would cause is removed by further advice.
 * The same review is made before any run, and again with the results of the runs.
 */
final class Review {
  private static final String NOT_YET = "Not yet tested.";

  private final Situation asIs;
  private final Predicate<StandardFailure> isSelected;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Step> steps = new ArrayList<>();
  private final List<Forecast> forecasts;
  private Situation advised;

  /** The cluster after one change, and the weakness whose advice has that change. */
  private record Step(Situation after, Entry entry) {}

  /** A weakness of the cluster as it is. */
  private static final class Entry {
    final AdviceRule rule;
    final Set<Finding> findings = new LinkedHashSet<>();
    final Optional<Risk> risk;
    Advice advice;
    double secondsSaved;

    Entry(AdviceRule rule, RuleResult diagnosis) {
      this.rule = rule;
      this.risk = diagnosis.risk();
      this.advice = diagnosis.advice();
    }
  }

  /**
   * @param isSelected whether the harms of a failure count
   */
  Review(Situation asIs, Predicate<StandardFailure> isSelected) {
    this.asIs = asIs;
    this.isSelected = isSelected;
    advised = asIs;
    forecasts = forecasts(asIs, Set.of());
    List<AdviceRule> open = new ArrayList<>(Rules.of(asIs));
    // Later advice can cause the weakness of an earlier rule.
    boolean hasAdvised = true;
    while (hasAdvised) {
      hasAdvised = false;
      for (AdviceRule rule : List.copyOf(open)) {
        if (apply(rule)) {
          open.remove(rule);
          hasAdvised = true;
        }
      }
    }
  }

  /** Whether the rule applies, now or before the advice. */
  private boolean apply(AdviceRule rule) {
    Optional<RuleResult> before = diagnose(rule, asIs);
    Optional<RuleResult> now = diagnose(rule, advised);
    if (before.isPresent() && now.isPresent()) {
      var entry = new Entry(rule, before.get());
      Advice advice = now.get().advice();
      entry.advice =
          new Advice(entry.advice.cause(), advice.change(), advice.price(), advice.settings());
      entry.findings.addAll(findings(before.get()));
      entries.add(entry);
      follow(advice, entry);

    } else if (before.isPresent()) {
      Entry cure = firstAfterWhich(state -> diagnose(rule, state).isEmpty());
      if (findings(before.get()).isEmpty()) {
        var entry = new Entry(rule, before.get());
        entry.advice =
            new Advice(
                entry.advice.cause(),
                "The advice of `%s` removes this too.".formatted(cure.rule.name()),
                "");
        entries.add(entry);
      }
      cure.findings.addAll(findings(before.get()));
    } else if (now.isPresent()) {
      Entry cause = firstAfterWhich(state -> diagnose(rule, state).isPresent());
      cause.advice = cause.advice.and(now.get().advice());
      follow(now.get().advice(), cause);
    }
    return before.isPresent() || now.isPresent();
  }

  private void follow(Advice advice, Entry entry) {
    Situation next = advised.with(advice.settings());
    entry.secondsSaved += advised.timings().failover() - next.timings().failover();
    advised = next;
    steps.add(new Step(next, entry));
  }

  private Entry firstAfterWhich(Predicate<Situation> test) {
    return steps.stream().filter(step -> test.test(step.after)).findFirst().orElseThrow().entry;
  }

  private Optional<RuleResult> diagnose(AdviceRule rule, Situation situation) {
    return rule.diagnose(situation)
        .filter(each -> each.risk().isPresent() || !findings(each).isEmpty());
  }

  /** The predicted harms, and those of the runs that it explains. */
  private List<Finding> findings(RuleResult diagnosis) {
    List<Finding> predicted = predicted(diagnosis);
    Stream<Finding> seen =
        Finding.in(asIs.results()).stream()
            .filter(finding ->
                diagnosis.explains().test(finding)
                    || predicted.stream()
                        .anyMatch(
                            each -> each.failure() == finding.failure() && each.isLike(finding)));
    return Stream.concat(predicted.stream(), seen).distinct().toList();
  }

  /** An RPO does not depend on which failures were selected. */
  private List<Finding> predicted(RuleResult diagnosis) {
    return diagnosis.predicted().stream()
        .filter(each ->
            isSelected.test(each.failure())
                || (each.harm() == Harm.LOST_WRITES && asIs.objective().rpo().isPresent()))
        .toList();
  }

  /** What the settings predict for the cluster as it is. */
  List<Forecast> forecasts() {
    return forecasts;
  }

  /** The same for the same failures, with all advice that has settings. */
  List<Forecast> advisedForecasts() {
    Set<String> followed =
        entries.stream()
            .filter(each -> !each.advice.settings().isEmpty() || Rules.areForManifest(asIs))
            .map(each -> each.rule.name())
            .collect(Collectors.toSet());
    List<Forecast> after = forecasts(advised, followed);
    return forecasts.stream()
        .map(before ->
            after.stream()
                .filter(each -> each.failure() == before.failure())
                .findFirst()
                .orElseGet(
                    () -> new Forecast(before.failure(), Optional.empty(), List.of(), List.of())))
        .toList();
  }

  /**
   * @param followed the rules whose harms their advice removes; long outages are calculated again
   */
  private List<Forecast> forecasts(Situation situation, Set<String> followed) {
    List<Finding> all =
        Rules.of(situation).stream()
            .filter(rule -> !followed.contains(rule.name()))
            .flatMap(rule -> rule.diagnose(situation).stream())
            .flatMap(diagnosis -> predicted(diagnosis).stream())
            .toList();
    List<StandardFailure> slow = situation.slowFailures();
    List<Forecast> found = new ArrayList<>();
    for (StandardFailure failure : StandardFailure.values()) {
      Set<Harm> harms = EnumSet.noneOf(Harm.class);
      all.stream().filter(each -> each.failure() == failure).map(Finding::harm).forEach(harms::add);
      Optional<Double> worst =
          situation.worstCase(failure).filter(_ -> !harms.contains(Harm.NO_WRITES));
      harms.remove(Harm.AT_RISK);
      if (!harms.isEmpty() || (isSelected.test(failure) && !failure.isTargeted())) {
        if (slow.contains(failure) && !harms.contains(Harm.NO_WRITES)) {
          harms.add(Harm.AT_RISK);
        }
        found.add(new Forecast(failure, worst, List.copyOf(harms), unknown(failure)));
      }
    }
    return found;
  }

  private List<String> unknown(StandardFailure failure) {
    return asIs.subject().unappliedIn(failure).stream()
        .filter(setting -> !UnappliedSetting.isReviewed(setting))
        .toList();
  }

  /** Those that miss the objective come first, then by their worst harm and the time they cost. */
  List<Weakness> weaknesses() {
    Map<Weakness, Double> seconds = new LinkedHashMap<>();
    entries.forEach(entry -> seconds.put(weakness(entry), entry.secondsSaved));
    unexplained().forEach(each -> seconds.put(each, 0.0));
    return seconds.keySet().stream()
        .sorted(
            Comparator.comparing((Weakness each) -> !each.misses(asIs.objective()))
                .thenComparing(Review::rank)
                .thenComparing(each -> -seconds.getOrDefault(each, 0.0)))
        .toList();
  }

  private static int rank(Weakness weakness) {
    return weakness.findings().stream()
        .mapToInt(each -> (each.isSlow() ? Harm.TOO_SLOW : each.harm()).ordinal())
        .min()
        .orElse(
            weakness.risk().filter(Risk::isMiss).isPresent()
                ? Harm.NOT_RECOVERED.ordinal()
                : Integer.MAX_VALUE);
  }

  private Weakness weakness(Entry entry) {
    List<Finding> findings = entry.findings.stream().sorted(Finding.WORST_FIRST).toList();
    var patch = new Patch(asIs.subject(), entry.advice.settings());
    Optional<Risk> risk = entry.risk.filter(each -> each.isMiss() || findings.isEmpty());
    return new Weakness(
        entry.rule.name(),
        "%s, because %s."
            .formatted(
                findings.isEmpty() ? risk.orElseThrow().consequence() : Finding.describe(findings),
                entry.advice.cause()),
        findings,
        Optional.of(entry.advice),
        patch.shown(),
        patch.command(),
        false,
        findings.isEmpty()
            ? "Cannot be tested: " + risk.orElseThrow().whyUntested() + "."
            : NOT_YET,
        risk,
        Optional.of(entry.rule.source()));
  }

  /** Also a worst case that no rule can shorten, since that is a miss too. */
  private Stream<Weakness> unexplained() {
    Stream<Finding> slow =
        forecasts.stream()
            .filter(each -> each.harms().contains(Harm.AT_RISK))
            .map(each -> new Finding(each.failure(), Harm.AT_RISK));
    return Stream.concat(Finding.in(asIs.results()).stream(), slow)
        .distinct()
        .filter(finding -> entries.stream().noneMatch(entry -> entry.findings.contains(finding)))
        .collect(Collectors.groupingBy(Finding::harm, TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(Weakness::unexplained);
  }

  /** Of all advice, in the order in which it builds on each other. */
  static List<Setting> settings(List<Weakness> weaknesses) {
    List<String> order = Rules.all().stream().map(AdviceRule::name).toList();
    return weaknesses.stream()
        .sorted(Comparator.comparing(each -> order.indexOf(each.rule())))
        .flatMap(each -> each.settings().stream())
        .toList();
  }
}
