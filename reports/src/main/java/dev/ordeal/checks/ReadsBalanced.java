package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Views;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Holds if before the first fault each replica got an equal share of the connections through the
 * replica port, plus or minus the fraction {@code within} of that share. HAProxy balances
 * connections, not reads; both round robin and least connections should give equal shares. After a
 * fault that does not hold, since clients keep their connections when a node returns.
 *
 * <p>Inconclusive if the algorithm is another one, if there is no known leader with at least two
 * replicas, if the leader key was not watched, if the node of a connection is unknown, or if fewer
 * than 50 connections got an answer: HAProxy does not balance the first connections to new servers
 * evenly (one of two replicas got 7 of the first 10).
 */
public record ReadsBalanced(double within) implements Check {
  public ReadsBalanced {
    PromiseBounds.fraction("reads-balanced", within);
  }

  @Override
  public String bound() {
    return "within " + CheckText.percent(within) + " of equal shares of connections";
  }

  private static final long LEAST_CONNECTIONS = 50;
  private static final List<String> EVEN_ALGORITHMS = List.of("roundrobin", "leastconn");

  @Override
  public Verdict judge(Run run) {
    Evidence evidence = run.evidence();
    var findings = new Findings(this, run);
    long until = run.firstFaultNs().orElse(run.settledNs());
    List<Event.ClientOperation> reads =
        Views.filter(
            run.answered(Run.REPLICAS, OperationKind.READ_LATEST), read -> read.atNs() < until);
    Set<String> sessions = new HashSet<>();
    List<Optional<String>> connections =
        Views.map(
            Views.filter(reads, read -> sessions.add(read.session())),
            Event.ClientOperation::servedBy);
    findings.needAtLeast(
        LEAST_CONNECTIONS, connections.size(), "connections were served before the first fault");
    if (!EVEN_ALGORITHMS.contains(evidence.run().balance())) {
      findings.gap(
          "The proxy's balancing algorithm '%s' does not distribute connections evenly"
              .formatted(evidence.run().balance()));
    }
    findings.needWatch(reads.isEmpty() ? 0 : reads.getFirst().sentNs(), until);
    Optional<String> leader = run.leaders().at(until);
    List<String> replicas =
        evidence.run().nodes().stream().filter(n -> !leader.equals(Optional.of(n))).toList();
    if (leader.isEmpty() || replicas.size() < 2) {
      findings.gap("Before the first fault there was no known leader with two replicas");
      return findings.verdict("");
    }
    int unknown = Collections.frequency(connections, Optional.empty());
    if (unknown > 0) {
      findings.gap("It is unknown which node served " + unknown + " of the connections");
    } else if (!reads.isEmpty() && run.silences().isWatched(reads.getFirst().sentNs(), until)) {
      judgeShares(connections, replicas, reads.getFirst().sentNs(), until, findings);
    }
    return findings.verdict("Every replica got an equal share of the connections");
  }

  private void judgeShares(
      Collection<Optional<String>> connections,
      List<String> replicas,
      long fromNs,
      long untilNs,
      Findings findings) {
    double equal = 1.0 / replicas.size();
    for (String node : replicas) {
      double share =
          (double) Collections.frequency(connections, Optional.of(node)) / connections.size();
      findings.figure("connections to " + node, share * 100, "%");
      if (Math.abs(share - equal) > within * equal && connections.size() >= LEAST_CONNECTIONS) {
        String sentence =
            "%s got %s of %d connections; an equal share is %s"
                .formatted(
                    node, CheckText.percent(share), connections.size(), CheckText.percent(equal));
        findings.violation(sentence, List.of(node), fromNs, untilNs);
      }
    }
  }
}
