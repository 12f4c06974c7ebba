package dev.ordeal.checks;

import dev.ordeal.analysis.Leaders;
import dev.ordeal.analysis.Run;
import java.util.List;

/**
 * Holds if the leader key passed to another node at least {@code atLeast} and at most {@code
 * atMost} times, for whatever cause. Meant for scenarios in which the leader should stay, or change
 * only once.
 *
 * <p>Inconclusive if the leader key was not watched, or if it cannot be read and a node may have
 * led unnoticed.
 */
public record LeaderChanges(long atLeast, long atMost) implements Check {
  public LeaderChanges {
    PromiseBounds.range("leader-changes", atLeast, atMost);
  }

  @Override
  public String bound() {
    return CheckText.between(atLeast, atMost);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Leaders.Handover> handovers = PolledLeaders.handovers(run);
    for (Leaders.Handover handover : handovers) {
      String sentence = LeaderKeyHandovers.describe(handover);
      LeaderKeyHandovers.witness(findings, handover, sentence);
      if (handovers.size() > atMost) {
        findings.violation(sentence);
      }
    }
    findings.harm("leader changes", handovers.size(), "1");
    LeaderKeyHandovers.needWatch(findings, run);
    String changes = "The leader key passed to another node " + CheckText.times(handovers.size());
    Verdict seen = findings.verdict(changes);
    if (seen.outcome() != Outcome.PASS || handovers.size() >= atLeast) {
      return seen;
    }
    // Too few changes are proved only if the evidence has no gap.
    findings.violation(changes + "; the promise requires at least " + atLeast);
    return findings.verdict("");
  }
}
