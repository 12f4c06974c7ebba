package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import java.util.Optional;

/**
 * Holds if, before and after the steps, every proxy passed PostgreSQL's protocol and refused
 * another. With a limit, it must also accept that many connections of one address and refuse the
 * next, while it serves another address.
 *
 * <p>Inconclusive if a proxy did not answer, or was not tested with this limit.
 */
public record TrafficFiltered(Optional<Integer> connectionsPerClient) implements Check {
  @Override
  public String bound() {
    return "only PostgreSQL's protocol"
        + connectionsPerClient.map(", at most %d connections per client"::formatted).orElse("");
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    long refused =
        ConnectionTests.judge(run, Event.ConnectionTest.FILTER, findings, findings::violation);
    connectionsPerClient
        .filter(_ ->
            run.evidence()
                .of(Event.ConnectionTest.class)
                .noneMatch(test -> test.beyondLimit().equals(connectionsPerClient)))
        .ifPresent(limit -> findings.gap("The limit of " + limit + " connections was not tested"));
    findings.figure("filtered connections", refused, "1");
    return findings.verdict(
        "All %d connections that must fail were refused, and the others were served"
            .formatted(refused));
  }
}
