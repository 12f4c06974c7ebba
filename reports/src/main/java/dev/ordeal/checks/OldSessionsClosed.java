package dev.ordeal.checks;

import dev.ordeal.analysis.Leaders;
import dev.ordeal.analysis.LongSession;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Takeovers;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Holds if a long-lived session that was open after the first fault is closed at most {@code
 * within} after its node lost the leader key. It may also have ended earlier, as when the proxy
 * closes the sessions of a node that does not answer.
 *
 * <p>Inconclusive if no long-lived session was served by a node that lost the key, if the leader
 * key was not watched, if the node of a session that stayed open is unknown, or if the run ended
 * before the time was up. Also if a session outlasted what may have been a fast failover.
 */
public record OldSessionsClosed(Duration within) implements Check {
  public OldSessionsClosed {
    PromiseBounds.positive("old-sessions-closed", within);
  }

  @Override
  public String bound() {
    return "within " + DurationText.of(within);
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<LongSession> sessions = LongSession.of(run);
    findings.needWatch(run.firstFaultNs().orElse(0L), run.settledNs());
    int affected = 0;
    int excused = 0;
    long slowest = 0;
    for (Leaders.Handover handover : run.leaders().withFailsafe(run.evidence()).handovers()) {
      String node = handover.from().node();
      long lost = handover.from().toNs();
      for (LongSession session : sessions) {
        if (!session.path().equals(Run.PRIMARY)
            || !session.livedWithin(run.firstFaultNs().orElse(0L), lost)) {
          continue;
        }
        if (session.node().isEmpty()) {
          if (session.closedNs().orElse(run.settledNs()) - lost > within.toNanos()) {
            findings.gap(
                "Session %s stayed open after %s had lost the leader key, and its node is unknown"
                    .formatted(session.name(), node));
          }
        } else if (session.node().equals(Optional.of(node))) {
          Optional<Takeovers.Kind> outlasted = outlastedTakeover(session, node, lost, run);
          if (outlasted.isEmpty() || outlasted.get() == Takeovers.Kind.STOLEN) {
            affected++;
            slowest = Math.max(slowest, judge(session, node, lost, run, findings));
          } else if (outlasted.get() == Takeovers.Kind.UNKNOWN) {
            affected++;
            findings.gap(
                "Session %s stayed open on %s, which may have lost the leader key by a fast failover"
                    .formatted(session.name(), node));
          } else {
            excused++;
          }
        }
      }
    }
    String exception =
        excused == 0
            ? ""
            : ", apart from %d on a node that regained the key after a fast failover"
                .formatted(excused);
    if (affected == 0) {
      findings.gap(
          "No long-lived session was served by a node that lost the leader key" + exception);
    } else {
      findings.harmSeconds("slowest closing", slowest);
    }
    findings.figure("old sessions", affected, "1");
    return findings.verdict(
        "All %d sessions on nodes that lost the leader key were closed, the last after %s"
                .formatted(affected, DurationText.of(slowest))
            + exception);
  }

  /**
   * How {@code node} lost the key, if it got it back in time and kept the session. That is correct
   * after a fast failover that was given up.
   */
  private Optional<Takeovers.Kind> outlastedTakeover(
      LongSession session, String node, long lost, Run run) {
    long end = lost + within.toNanos();
    return session.closedNs().orElse(Long.MAX_VALUE) > end
            && run.leaders().held(node, lost + 1, end)
        ? Takeovers.at(run, node, lost)
        : Optional.empty();
  }

  private long judge(LongSession session, String node, long lost, Run run, Findings findings) {
    long until = session.closedNs().orElse(run.settledNs());
    long open = Math.max(0, until - lost);
    String sentence =
        "Session %s, served by %s, was %s %s after %s had lost the leader key at %s"
            .formatted(
                session.name(),
                node,
                session.closedNs().isPresent() ? "closed" : "still open",
                DurationText.of(open),
                node,
                DurationText.seconds(lost));
    if (open > within.toNanos()) {
      findings.tooSlow(session.closedNs().isPresent() ? open : Long.MAX_VALUE, within);
      findings.violation(sentence, List.of(node), lost, until);
    } else if (session.closedNs().isEmpty()) {
      findings.gap(sentence + ", when the run ended");
    } else if (LeaderSource.of(run.evidence()) != LeaderSource.STORE
        && until - run.firstFaultNs().orElse(0L) > within.toNanos()) {
      // The key may have been lost at any time since the fault.
      findings.gap("It is unknown when " + node + " lost the leader key, which cannot be read");
    }
    return open;
  }
}
