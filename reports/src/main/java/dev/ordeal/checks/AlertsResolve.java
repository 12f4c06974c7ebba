package dev.ordeal.checks;

import dev.ordeal.analysis.AlertSpan;
import dev.ordeal.analysis.Run;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Holds if every alert that fired, and was not active at the first fault, has stopped at most
 * {@code within} after the last fault was healed.
 *
 * <p>Inconclusive if none fired, if one is still pending at the end, or if the alerts were not read
 * throughout that time.
 */
public record AlertsResolve(Duration within) implements Check {
  public AlertsResolve {
    PromiseBounds.positive("alerts-resolve", within);
  }

  @Override
  public String bound() {
    return "within " + DurationText.of(within);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    findings.needFault();
    if (run.lastHealNs().isEmpty() || run.unhealedNs().isPresent()) {
      findings.gap("The faults were not healed");
      return findings.verdict("");
    }
    long healedNs = run.lastHealNs().get();
    long dueNs = healedNs + within.toNanos();
    long faultNs = run.firstFaultNs().orElseThrow();
    List<AlertSpan> all = AlertSpan.of(run);
    // A fault can interrupt an alert that the healthy cluster has, which then returns for good.
    List<String> usual =
        all.stream().filter(each -> each.includes(faultNs)).map(AlertSpan::words).toList();
    List<AlertSpan> caused =
        all.stream()
            .filter(each -> each.fromNs() > faultNs && !usual.contains(each.words()))
            .toList();
    Optional<AlertSpan> last =
        caused.stream()
            .filter(AlertSpan::isFiring)
            .max(Comparator.comparingLong(each -> each.toNs().orElse(Long.MAX_VALUE)));
    if (last.isEmpty()) {
      findings.gap("No alert fired, so none had to resolve");
      return findings.verdict("");
    }
    caused.stream()
        .filter(each -> !each.isFiring() && each.toNs().isEmpty())
        .forEach(each -> findings.gap(each.words() + " was still pending at the end of the run"));
    Optional<Long> resolvedNs = last.get().toNs();
    resolvedNs.ifPresent(atNs -> findings.seconds("time to resolve", Math.max(0, atNs - healedNs)));
    String sentence =
        resolvedNs
            .map(atNs ->
                atNs <= healedNs
                    ? "All alerts had resolved when the last fault was healed"
                    : "The last alert, %s, resolved %s after the last fault was healed"
                        .formatted(last.get().words(), DurationText.of(atNs - healedNs)))
            .orElse(
                "%s still fired %s after the last fault was healed"
                    .formatted(
                        caused.stream()
                            .filter(each -> each.isFiring() && each.toNs().isEmpty())
                            .map(AlertSpan::name)
                            .distinct()
                            .collect(Collectors.joining(", ")),
                        DurationText.of(within)));
    if (resolvedNs.filter(atNs -> atNs <= dueNs).isPresent()) {
      findings.needAlerts(healedNs, Math.max(healedNs, run.settledNs()));
    } else if (findings.needAlerts(healedNs, dueNs)) {
      findings.tooSlow(resolvedNs.map(atNs -> atNs - healedNs).orElse(Long.MAX_VALUE), within);
      findings.violation(sentence, List.of(), healedNs, resolvedNs.orElse(dueNs));
    }
    return findings.verdict(sentence);
  }
}
