package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;

/**
 * Holds if, before and after the steps, every REST API and store member refused a client without a
 * certificate, every server a login without TLS, and every store member the account of another
 * cluster.
 *
 * <p>Inconclusive if a member did not answer, or also refused the same request from an authorized
 * client: then its refusals prove nothing.
 */
public record UnauthorizedClientsRefused() implements Check {
  @Override
  public String bound() {
    return "by every member";
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    long refused = ConnectionTests.judge(run, Event.ConnectionTest.ACCESS, findings, findings::gap);
    findings.figure("refused attempts", refused, "1");
    return findings.verdict(
        "All %d unauthorized attempts were refused, and authorized clients were served"
            .formatted(refused));
  }
}
