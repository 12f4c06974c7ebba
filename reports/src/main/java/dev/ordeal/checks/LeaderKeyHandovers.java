package dev.ordeal.checks;

import dev.ordeal.analysis.Leaders.Handover;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.world.DurationText;
import java.util.List;

/** Finds and reports irregular handovers of the leader key, for several checks. */
final class LeaderKeyHandovers {
  private LeaderKeyHandovers() {}

  /** {@code The leader key passed from node1 to node2 between 3.100 s and 3.500 s}. */
  static String describe(Handover handover) {
    String from = DurationText.seconds(handover.from().toNs());
    String to = DurationText.seconds(handover.to().fromNs());
    return "The leader key passed from %s to %s %s"
        .formatted(
            handover.from().node(),
            handover.to().node(),
            from.equals(to) ? "at " + to : "between " + from + " and " + to);
  }

  /** Adds the handover to the witnesses. */
  static void witness(Findings findings, Handover handover, String sentence) {
    findings.witness(
        sentence,
        List.of(handover.from().node(), handover.to().node()),
        handover.from().toNs(),
        handover.to().fromNs());
  }

  /**
   * Notes a gap if the key was not watched from the first leader on, or polls may have missed a
   * leader.
   */
  static void needWatch(Findings findings, Run run) {
    var spans = run.leaders().spans();
    long fromNs = spans.isEmpty() ? 0 : spans.getFirst().fromNs();
    findings.needWatch(fromNs, run.settledNs());
    for (Span unseen : PolledLeaders.unseen(run, fromNs, run.settledNs())) {
      findings.gap(
          "It is unknown whether %s was the leader %s"
              .formatted(unseen.node(), CheckText.from(unseen.fromNs(), unseen.toNs())));
    }
  }
}
