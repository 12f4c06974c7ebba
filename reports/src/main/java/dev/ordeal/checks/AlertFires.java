package dev.ordeal.checks;

import dev.ordeal.analysis.AlertSpan;
import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.world.DurationText;
import dev.ordeal.yaml.Suggestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Holds if each of {@code alerts}, or else any alert, begins to fire at most {@code within} after
 * the first fault. The time includes up to one interval between two readings.
 *
 * <p>Inconclusive if no fault was applied, if the alerts were not read throughout that time, or if
 * the only such alert that fired was already pending or firing before the fault.
 */
public record AlertFires(List<String> alerts, Duration within) implements Check {
  public AlertFires {
    PromiseBounds.positive("alert-fires", within);
  }

  @Override
  public String bound() {
    return (alerts.isEmpty() ? "" : String.join(" and ", alerts) + " ")
        + "within "
        + DurationText.of(within);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    findings.needFault();
    Optional<FaultSpan> fault =
        run.faults().stream().filter(each -> each.appliedNs().isPresent()).findFirst();
    if (fault.isEmpty()) {
      return findings.verdict("");
    }
    long faultNs = fault.get().askedNs();
    List<AlertSpan> fired = new ArrayList<>();
    List<Optional<String>> wanted =
        alerts.isEmpty() ? List.of(Optional.empty()) : alerts.stream().map(Optional::of).toList();
    for (Optional<String> name : wanted) {
      judge(run, name, faultNs, findings).ifPresent(fired::add);
    }
    if (fired.size() == wanted.size()) {
      findings.seconds(
          "time to alert",
          fired.stream().mapToLong(AlertSpan::fromNs).max().orElseThrow() - faultNs);
    }
    return findings.verdict(
        fired.stream().map(each -> sentence(each, faultNs)).collect(Collectors.joining(". ")));
  }

  private static String sentence(AlertSpan alert, long faultNs) {
    return "%s fired %s after the fault"
        .formatted(alert.words(), DurationText.of(alert.fromNs() - faultNs));
  }

  private Optional<AlertSpan> judge(
      Run run, Optional<String> name, long faultNs, Findings findings) {
    List<AlertSpan> spans =
        AlertSpan.of(run).stream()
            .filter(each -> name.map(each.name()::equals).orElse(true))
            .toList();

    List<AlertSpan> earlier = spans.stream().filter(each -> each.includes(faultNs)).toList();
    // An alert that was pending already would have fired without the fault.
    List<AlertSpan> caused =
        spans.stream()
            .filter(each -> each.fromNs() > faultNs)
            .filter(each ->
                earlier.stream()
                    .noneMatch(old ->
                        old.words().equals(each.words())
                            && old.toNs().equals(Optional.of(each.fromNs()))))
            .toList();
    Optional<AlertSpan> first = caused.stream().filter(AlertSpan::isFiring).findFirst();
    long dueNs = faultNs + within.toNanos();
    Optional<AlertSpan> anyway =
        spans.stream()
            .filter(each -> each.isFiring() && !caused.contains(each) && each.fromNs() <= dueNs)
            .filter(each -> each.fromNs() > faultNs || each.includes(faultNs))
            .findFirst();
    if (first.filter(alert -> alert.fromNs() <= dueNs).isPresent()) {
      findings.withinBound(
          sentence(first.get(), faultNs), List.of(), faultNs, first.get().fromNs());
    } else if ((name.isEmpty() || caused.isEmpty()) && anyway.isPresent()) {
      findings.gap(anyway.get().words() + " was pending or firing before the fault");
    } else if (findings.needAlerts(faultNs, dueNs)) {
      String missed =
          first
              .map(late -> sentence(late, faultNs))
              .orElse(
                  name.map("%s did not fire"::formatted).orElse("No alert fired")
                      + " within "
                      + DurationText.of(within)
                      + " of the fault");
      List<AlertSpan> relevant =
          name.isPresent() && caused.isEmpty()
              ? earlier.stream().filter(each -> each.includes(dueNs)).toList()
              : caused;
      Optional<String> subject = name.or(() -> first.map(AlertSpan::name));
      findings.tooSlow(first.map(late -> late.fromNs() - faultNs).orElse(Long.MAX_VALUE), within);
      findings.violation(missed + cause(run, subject, relevant), List.of(), faultNs, dueNs);
    }
    return first;
  }

  private static String cause(Run run, Optional<String> name, List<AlertSpan> caused) {
    List<Event.AlertRuleRead> all = run.evidence().list(Event.AlertRuleRead.class);
    List<Event.AlertRuleRead> rules =
        all.stream().filter(rule -> name.map(rule.name()::equals).orElse(true)).toList();
    if (rules.isEmpty()) {
      return all.isEmpty() || name.isEmpty()
          ? ""
          : ": there is no such rule; "
              + Suggestion.hint(
                  name.get(), all.stream().map(Event.AlertRuleRead::name).distinct().toList());
    }
    Optional<String> waited =
        caused.stream()
            .filter(each -> !each.isFiring())
            .flatMap(pending ->
                rules.stream()
                    .filter(rule -> rule.name().equals(pending.name()))
                    .map(rule ->
                        ": %s became pending at %s, but its rule has a `for` of %s"
                            .formatted(
                                pending.words(),
                                DurationText.seconds(pending.fromNs()),
                                DurationText.of(Math.round(rule.forSeconds() * 1e9)))))
            .findFirst();
    if (waited.isPresent()) {
      return waited.get();
    }
    return rules.stream()
        .flatMap(rule ->
            rule
                .error()
                .map(error -> ": the rule %s fails with %s".formatted(rule.name(), error))
                .or(() ->
                    rule.absentMetrics().stream()
                        .findFirst()
                        .map(metric ->
                            ": the rule %s uses the metric %s, which has no series"
                                .formatted(rule.name(), metric)))
                .stream())
        .findFirst()
        .orElse(
            caused.isEmpty() && name.isPresent()
                ? ": the fault did not make its expression true"
                : "");
  }
}
