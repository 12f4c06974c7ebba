package dev.ordeal.checks;

import dev.ordeal.analysis.ReplicaPeriod;
import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.evidence.Phase;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.evidence.Views;
import dev.ordeal.world.DurationText;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * Holds if the proxy gave new connections for reads to the replicas as {@code algorithm} requires,
 * in every {@link ReplicaPeriod} with at least two replicas: before, during and after faults.
 *
 * <p>Inconclusive if fewer than 50 connections could be judged, or none after the last fault, if
 * the node or the address of one is unknown, or if no connection told least connections from
 * another algorithm.
 */
public record ReadsDistributed(Algorithm algorithm) implements Check {
  private static final int LEAST_CONNECTIONS = 50;

  /** HAProxy's rotation is uneven for a few connections after a server has changed its state. */
  private static final int ROTATION_SLACK = 4;

  /** With this many addresses, a hash that sends all of them to one replica is no coincidence. */
  private static final int MANY_ADDRESSES = 16;

  /** The algorithms, with what each requires. */
  public enum Algorithm {
    /** Each replica gets its share of a period's connections, give or take four. */
    ROUND_ROBIN,
    /** No connection goes to a replica that certainly has more sessions than another. */
    LEAST_CONNECTIONS,
    /** An address stays with one replica within a period, and many addresses use more than one. */
    SOURCE
  }

  /** It was opened between the two instants. */
  private record Connection(String session, long fromNs, long toNs, Optional<String> node) {}

  @Override
  public String bound() {
    return "by " + algorithm.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Connection> byStart = Views.sort(connections(run), Connection::fromNs);
    List<Connection> byEnd = Views.sort(byStart, Connection::toNs);
    Map<String, String> addresses = new HashMap<>();
    run.evidence()
        .of(Event.ClientAddress.class)
        .forEach(each -> addresses.put(each.session(), each.address()));
    int periods = 0;
    int judged = 0;
    int decisive = 0;
    long lastNs = 0;
    for (ReplicaPeriod period : ReplicaPeriod.of(run)) {
      List<Connection> made =
          Views.filter(
              Views.between(byStart, Connection::fromNs, period.fromNs(), period.toNs()),
              each -> each.toNs <= period.toNs());
      List<Connection> served = Views.filter(made, each -> each.node.isPresent());
      if (period.replicas().size() < 2 || served.isEmpty()) {
        continue;
      }
      periods++;
      lastNs = period.toNs();
      judged += served.size();
      decisive +=
          switch (algorithm) {
            case ROUND_ROBIN ->
                judgeRotation(period, served, made.size() - served.size(), findings);
            case LEAST_CONNECTIONS -> judgeSessions(period, served, byStart, byEnd, findings);
            case SOURCE -> judgeAddresses(period, served, addresses, findings);
          };
    }
    findings.needAtLeast(
        LEAST_CONNECTIONS,
        judged,
        "connections were served by a known node while two replicas were up");
    needEvidence(run, lastNs, addresses, findings);
    if (decisive == 0 && algorithm != Algorithm.ROUND_ROBIN) {
      findings.gap(
          algorithm == Algorithm.SOURCE
              ? "No client address is known to have connected twice in one period"
              : "The replicas always had about equal numbers of sessions; let one fail and return");
    }
    findings.figure("judged connections", judged, "1");
    findings.figure("periods", periods, "1");
    return findings.verdict("All %d connections were distributed %s".formatted(judged, bound()));
  }

  private void needEvidence(
      Run run, long lastJudgedNs, Map<String, String> addresses, Findings findings) {
    if (lastJudgedNs < run.lastHealNs().orElse(0L)) {
      findings.gap("No connection could be judged after the last fault was healed");
    }
    long unknown =
        run.answered(Run.REPLICAS, OperationKind.READ_LATEST).stream()
            .filter(read ->
                read.servedBy().isEmpty()
                    || (algorithm == Algorithm.SOURCE && !addresses.containsKey(read.session())))
            .count();
    if (unknown > 0) {
      findings.gap("The node or the client address of " + unknown + " reads is unknown");
    }
    run.evidence().run().proxies().stream()
        .limit(1)
        .forEach(proxy ->
            findings.needSensor(
                Sensor.PROXY, proxy, run.startOf(Phase.WARM_UP).orElse(0L), run.settledNs()));
  }

  /** The first operation of a session includes its login. */
  private static List<Connection> connections(Run run) {
    Set<String> sessions = new HashSet<>();
    return Views.map(
        Views.filter(
            run.operations(),
            read ->
                read.path().equals(Run.REPLICAS)
                    && !read.error().equals(Optional.of(Event.ClientOperation.NOT_SENT))
                    && sessions.add(read.session())),
        read -> new Connection(read.session(), read.scheduledNs(), read.atNs(), read.servedBy()));
  }

  /** A connection that failed may have used a turn too. */
  private static int judgeRotation(
      ReplicaPeriod period, List<Connection> served, int failed, Findings findings) {
    double share = (double) served.size() / period.replicas().size();
    for (String replica : period.replicas()) {
      long got = served.stream().filter(each -> each.node.equals(Optional.of(replica))).count();
      if (Math.abs(got - share) > ROTATION_SLACK + failed) {
        findings.violation(
            "%s got %d of the %d connections to %d replicas %s"
                .formatted(
                    replica,
                    got,
                    served.size(),
                    period.replicas().size(),
                    CheckText.from(period.fromNs(), period.toNs())),
            List.of(replica),
            period.fromNs(),
            period.toNs());
      }
    }
    return served.size();
  }

  /**
   * Uses the samples before and after a connection. Each connection between them, and the session
   * that it replaced, makes the numbers uncertain by one.
   *
   * @return how many connections had a replica to avoid
   */
  private static int judgeSessions(
      ReplicaPeriod period,
      List<Connection> served,
      List<Connection> byStart,
      List<Connection> byEnd,
      Findings findings) {
    int decisive = 0;
    for (Connection connection : served) {
      ReplicaPeriod.Sample before = period.upTo(connection.fromNs);
      ReplicaPeriod.Sample after = period.from(connection.toNs);
      int uncertainty =
          1
              + Views.countUpTo(byStart, Connection::fromNs, after.atNs())
              - Views.countUpTo(byEnd, Connection::toNs, before.atNs() - 1);
      ToIntFunction<String> least =
          node ->
              Math.min(
                  before.sessions().getOrDefault(node, 0), after.sessions().getOrDefault(node, 0));
      ToIntFunction<String> most =
          node ->
              Math.max(
                  before.sessions().getOrDefault(node, 0), after.sessions().getOrDefault(node, 0));
      String emptiest = Collections.min(period.replicas(), Comparator.comparingInt(most));
      List<String> fuller =
          period.replicas().stream()
              .filter(node -> least.applyAsInt(node) - most.applyAsInt(emptiest) > uncertainty)
              .toList();
      decisive += fuller.isEmpty() ? 0 : 1;
      connection
          .node
          .filter(fuller::contains)
          .ifPresent(node ->
              findings.violation(
                  "At %s a connection went to %s, which had %d sessions, while %s had %d"
                      .formatted(
                          DurationText.seconds(connection.toNs),
                          node,
                          least.applyAsInt(node),
                          emptiest,
                          most.applyAsInt(emptiest)),
                  List.of(node, emptiest),
                  connection.fromNs,
                  connection.toNs));
    }
    return decisive;
  }

  /** Returns how many connections came from an address that had connected before. */
  private static int judgeAddresses(
      ReplicaPeriod period,
      List<Connection> served,
      Map<String, String> addresses,
      Findings findings) {
    SortedMap<String, SortedSet<String>> nodes = new TreeMap<>();
    int known = 0;
    for (Connection connection : served) {
      String address = addresses.get(connection.session);
      if (address != null) {
        nodes.computeIfAbsent(address, _ -> new TreeSet<>()).add(connection.node.orElseThrow());
        known++;
      }
    }
    String when = CheckText.from(period.fromNs(), period.toNs());
    nodes.forEach((address, used) -> {
      if (used.size() > 1) {
        findings.violation(
            "Connections from %s went to %s %s"
                .formatted(address, String.join(" and ", used), when),
            List.copyOf(used),
            period.fromNs(),
            period.toNs());
      }
    });
    List<String> used = nodes.values().stream().flatMap(Set::stream).distinct().toList();
    if (nodes.size() >= MANY_ADDRESSES && used.size() == 1) {
      findings.violation(
          "All %d addresses went to %s %s".formatted(nodes.size(), used.getFirst(), when),
          used,
          period.fromNs(),
          period.toNs());
    }
    return known - nodes.size();
  }
}
