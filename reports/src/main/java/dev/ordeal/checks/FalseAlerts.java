package dev.ordeal.checks;

import dev.ordeal.analysis.AlertSpan;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Phase;
import dev.ordeal.world.DurationText;
import java.util.List;

/**
 * Holds if at most {@code atMost} alerts fire before the first fault or operation, or in the whole
 * of a run that has none.
 *
 * <p>Inconclusive if the alerts were not read throughout that time, or if one was pending at its
 * end and might have fired.
 */
public record FalseAlerts(long atMost) implements Check {
  @Override
  public String bound() {
    return CheckText.between(0, atMost);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    long fromNs = run.startOf(Phase.WARM_UP).orElse(0L);
    long toNs = run.firstFaultNs().orElse(run.settledNs());
    findings.needAlerts(fromNs, toNs);
    List<AlertSpan> calm =
        AlertSpan.of(run).stream().filter(each -> each.fromNs() <= toNs).toList();
    List<AlertSpan> fired = calm.stream().filter(AlertSpan::isFiring).toList();
    calm.stream()
        .filter(each -> !each.isFiring() && each.includes(toNs))
        .forEach(each ->
            findings.gap(
                each.words() + " was pending without a fault; wait for longer than its `for`"));
    findings.harm("false alerts", fired.size(), "1");
    findings.seconds("calm time", toNs - fromNs);
    if (fired.size() > atMost) {
      fired.forEach(each ->
          findings.violation(
              "%s fired at %s without a fault"
                  .formatted(each.words(), DurationText.seconds(each.fromNs())),
              List.of(),
              each.fromNs(),
              each.toNs().orElse(toNs)));
    }
    return findings.verdict(
        "%d alerts fired in %s without a fault"
            .formatted(fired.size(), DurationText.of(toNs - fromNs)));
  }
}
