package dev.ordeal.checks;

import dev.ordeal.analysis.Leaders;
import dev.ordeal.analysis.Readings;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Sensor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds if of the reads that were answered through the proxy's replica port, at most {@code atMost}
 * were served by a node that was not a healthy replica: one that held the leader key during the
 * whole read, or whose agent answered {@code /replica} with a status other than 200 in the last
 * sample before the read and the first after it.
 *
 * <p>Inconclusive if more reads may have been misrouted, because neither of those two samples had
 * status 200 and one had no status at all. Also inconclusive if the agent of a node that served
 * reads was not sampled for longer than 1 s, if the leader key was not watched, if the node that
 * served a read is unknown, or if fewer than 100 reads were answered.
 *
 * @param primaryAllowed whether the route is meant to send reads to the leader too; a read is then
 *     not misrouted if its node held the leader key at any instant of it
 */
public record ReadsMisrouted(long atMost, boolean primaryAllowed) implements Check {
  public ReadsMisrouted {
    PromiseBounds.atLeast("reads-misrouted", atMost, 0);
  }

  @Override
  public String bound() {
    return "at most " + atMost;
  }

  private static final long LEAST_READS = 100;
  private static final long LONGEST_WATCH_DELAY_NS = 1_000_000_000;
  private static final int HEALTHY_STATUS = 200;

  /** Whether a node was a healthy replica. */
  private enum Health {
    HEALTHY,
    UNHEALTHY,
    UNKNOWN
  }

  @Override
  public Verdict judge(Run run) {
    Evidence evidence = run.evidence();
    var findings = new Findings(this, run);
    List<Event.ClientOperation> reads = run.answered(Run.REPLICAS, OperationKind.READ_LATEST);
    var agents =
        new Readings<>(
            evidence.list(Event.AgentSample.class), Event.AgentSample::node, Event::atNs);
    List<Event.ClientOperation> misrouted = new ArrayList<>();
    List<Event.ClientOperation> doubtful = new ArrayList<>();
    long unknown = 0;
    Leaders leaders = run.leaders().withFailsafe(evidence);
    for (var read : reads) {
      if (read.servedBy().isEmpty()) {
        unknown++;
        continue;
      }
      String node = read.servedBy().get();
      Health asReplica = health(run, agents, read, node);
      switch (primaryAllowed ? orLeader(asReplica, run, leaders, read, node) : asReplica) {
        case HEALTHY -> {}
        case UNHEALTHY -> misrouted.add(read);
        case UNKNOWN -> doubtful.add(read);
      }
    }
    findings.harm("reads misrouted", misrouted.size(), "1");
    findings.figure("reads answered", reads.size(), "1");
    findings.needAtLeast(LEAST_READS, reads.size(), "reads were answered through the replica port");
    if (unknown > 0) {
      findings.gap("It is unknown which node served " + unknown + " of the reads");
    }
    if (misrouted.size() <= atMost && misrouted.size() + doubtful.size() > atMost) {
      MisroutedOperations.report(
          doubtful,
          "reads while its agent did not answer the health check",
          findings,
          findings::gap);
    }
    if (!reads.isEmpty()) {
      long from = reads.getFirst().sentNs();
      long to = reads.getLast().atNs();
      findings.needWatch(from, to);
      reads.stream()
          .flatMap(read -> read.servedBy().stream())
          .distinct()
          .sorted()
          .forEach(node -> findings.needSensor(Sensor.AGENT, node, from, to));
    }
    if (misrouted.size() > atMost) {
      MisroutedOperations.report(
          misrouted, "reads while it was not a healthy replica", findings, findings::violation);
    }
    return findings.verdict(
        "%d of %d reads were served by a node that was not a healthy replica%s"
            .formatted(misrouted.size(), reads.size(), primaryAllowed ? " or the leader" : ""));
  }

  private static Health orLeader(
      Health asReplica, Run run, Leaders leaders, Event.ClientOperation read, String node) {
    if (asReplica == Health.HEALTHY || leaders.held(node, read.sentNs(), read.atNs())) {
      return Health.HEALTHY;
    }
    boolean mayHaveLed =
        !run.silences().isWatched(read.sentNs(), read.atNs())
            || leaders.mayHaveHeld(node, read.sentNs(), read.atNs(), LONGEST_WATCH_DELAY_NS);
    return mayHaveLed ? Health.UNKNOWN : asReplica;
  }

  private static Health health(
      Run run, Readings<Event.AgentSample> agents, Event.ClientOperation read, String node) {
    if (run.leaders().heldThroughout(node, read.sentNs(), read.atNs())
        && run.silences().isWatched(read.sentNs(), read.atNs())) {
      return Health.UNHEALTHY;
    }
    Health before = health(agents.upTo(node, read.sentNs()), read.sentNs());
    Health after = health(agents.after(node, read.atNs() - 1), read.atNs());
    if (before == Health.HEALTHY || after == Health.HEALTHY) {
      return Health.HEALTHY;
    }
    return before == after ? before : Health.UNKNOWN;
  }

  private static Health health(Optional<Event.AgentSample> nearest, long ns) {
    return nearest
        .filter(sample -> Math.abs(sample.atNs() - ns) <= Findings.MAX_SILENCE_NS)
        .flatMap(Event.AgentSample::replicaStatus)
        .map(status -> status == HEALTHY_STATUS ? Health.HEALTHY : Health.UNHEALTHY)
        .orElse(Health.UNKNOWN);
  }
}
