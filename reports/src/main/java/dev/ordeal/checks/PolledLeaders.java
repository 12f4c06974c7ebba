package dev.ordeal.checks;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.Leaders.Handover;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.Reach;
import dev.ordeal.names.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Compares the polls, which replace the watch on an unreadable leader key, with the samples of
 * agents or servers. A poll can be late, or miss a leader.
 */
final class PolledLeaders {
  private static final Set<String> HALTING = Set.of("power-off", "kill", "stop", "pause");

  private final Run run;
  private final LeaderSource source;
  private final List<Report> reports;

  /** Whether a node led at an instant. A process that refuses connections does not. */
  private record Report(String node, long atNs, boolean leads, Optional<Integer> timeline) {}

  private PolledLeaders(Run run, LeaderSource source) {
    this.run = run;
    this.source = source;
    this.reports =
        run.evidence().events().stream()
            .flatMap(event -> report(event, source).stream())
            .sorted(Comparator.comparingLong(Report::atNs))
            .toList();
  }

  /**
   * For each node, the first period in which it may have led unreported; none if the leader key
   * itself was watched.
   */
  static List<Span> unseen(Run run, long fromNs, long toNs) {
    LeaderSource source = LeaderSource.of(run.evidence());
    if (source == LeaderSource.STORE) {
      return List.of();
    }
    var polled = new PolledLeaders(run, source);
    List<Span> claims = polled.claims();
    return run.evidence().run().nodes().stream()
        .flatMap(node ->
            polled
                .missedClaim(node, claims, fromNs, toNs)
                .or(() -> polled.silence(node, claims, fromNs, toNs))
                .stream())
        .toList();
  }

  /**
   * The handovers. A poll can be seconds late, so each is moved back to the first sample of the new
   * leader's timeline, if there is one before the poll.
   */
  static List<Handover> handovers(Run run) {
    LeaderSource source = LeaderSource.of(run.evidence());
    List<Handover> reported = run.leaders().handovers();
    return source == LeaderSource.STORE
        ? reported
        : reported.stream().map(new PolledLeaders(run, source)::atPromotion).toList();
  }

  private Handover atPromotion(Handover reported) {
    Span from = reported.from();
    Span to = reported.to();
    long ns =
        timelineFrom(to.node(), to.fromNs())
            .flatMap(this::firstClaimToReach)
            .filter(first -> first.node().equals(to.node()) && first.atNs() > from.fromNs())
            .map(first -> Math.min(first.atNs(), to.fromNs()))
            .orElse(to.fromNs());
    return new Handover(
        new Span(from.node(), from.fromNs(), Math.min(from.toNs(), ns)),
        new Span(to.node(), ns, to.toNs()));
  }

  private Optional<Report> firstClaimToReach(int timeline) {
    return reports.stream()
        .filter(report -> report.leads() && report.timeline().orElse(0) >= timeline)
        .findFirst();
  }

  /** The timeline of the node's first claim from {@code ns} on. */
  private Optional<Integer> timelineFrom(String node, long ns) {
    return reports.stream()
        .filter(report -> report.node().equals(node) && report.leads() && report.atNs() >= ns)
        .findFirst()
        .flatMap(Report::timeline);
  }

  private static Optional<Report> report(Event event, LeaderSource source) {
    boolean byAgents = source == LeaderSource.AGENTS;
    return switch (event) {
      case Event.AgentSample agent when byAgents ->
          agent
              .primaryStatus()
              .map(status -> status == LeaderOfWrites.LEADER_STATUS)
              .or(() -> denial(agent.reach() == Reach.REFUSED))
              .map(leads -> new Report(agent.node(), agent.atNs(), leads, agent.timeline()));
      case Event.ServerSample server when !byAgents ->
          server
              .role()
              .map(Role.PRIMARY.name()::equals)
              .or(() -> denial(server.reach() == Reach.REFUSED))
              .map(leads -> new Report(server.node(), server.atNs(), leads, server.timeline()));
      case Event.CommitProbe probe when !byAgents ->
          (probe.result() == CommitResult.COMMITTED
                  ? Optional.of(true)
                  : denial(probe.result() == CommitResult.READ_ONLY))
              .map(leads -> new Report(probe.node(), probe.atNs(), leads, probe.timeline()));
      default -> Optional.empty();
    };
  }

  private static Optional<Boolean> denial(boolean isProved) {
    return isProved ? Optional.of(false) : Optional.empty();
  }

  /**
   * When nodes claimed to lead, except on a timeline that was already replaced. A claim lasts
   * through a short silence if the timeline stays, since each promotion begins a new one.
   */
  private List<Span> claims() {
    List<Span> claims = new ArrayList<>();
    Map<String, Report> previous = new HashMap<>();
    int highest = 0;
    for (Report report : reports) {
      Report before = previous.put(report.node(), report);
      if (report.leads() && report.timeline().orElse(highest) >= highest) {
        highest = report.timeline().orElse(highest);
        long since = before != null && continues(before, report) ? before.atNs() : report.atNs();
        claims.add(new Span(report.node(), since, report.atNs()));
      }
    }
    return claims;
  }

  private static boolean continues(Report before, Report claim) {
    return before.leads()
        && claim.timeline().isPresent()
        && claim.timeline().equals(before.timeline())
        && claim.atNs() - before.atNs() <= LeaderOfWrites.LONGEST_BUSY_NS;
  }

  /** A claim that the polls did not report, not even late. */
  private Optional<Span> missedClaim(String node, List<Span> claims, long fromNs, long toNs) {
    List<Span> missed =
        claims.stream()
            .filter(claim -> claim.node().equals(node) && claim.overlaps(fromNs, toNs))
            .filter(claim -> !run.leaders().held(node, claim.fromNs(), claim.toNs()))
            .filter(claim -> !isNextLeader(node, claim.toNs()))
            .toList();
    return missed.stream()
        .findFirst()
        .map(first -> new Span(node, first.fromNs(), missed.getLast().toNs()));
  }

  private boolean isNextLeader(String node, long ns) {
    return run.leaders().spans().stream()
        .filter(span -> span.fromNs() >= ns)
        .findFirst()
        .filter(next -> next.node().equals(node) && keptLeading(node, ns, next.fromNs()))
        .isPresent();
  }

  /** Whether the node led throughout this period, so that its report was only late. */
  private boolean keptLeading(String node, long fromNs, long toNs) {
    // A primary may reject writes, as under pg_auto_failover just after its promotion.
    Optional<Integer> timeline = timelineFrom(node, fromNs);
    if (source == LeaderSource.SERVERS
        && timeline.isPresent()
        && timeline.equals(timelineFrom(node, toNs))) {
      return true;
    }
    return reports.stream()
        .filter(report -> report.node().equals(node))
        .noneMatch(report -> !report.leads() && fromNs < report.atNs() && report.atNs() < toNs);
  }

  /** A period in which the node gave no report, could have led, and no other claimed to. */
  private Optional<Span> silence(String node, List<Span> claims, long fromNs, long toNs) {
    List<Span> known = new ArrayList<>(claims);
    reports.stream()
        .filter(report -> report.node().equals(node))
        .forEach(report -> known.add(new Span(node, report.atNs(), report.atNs())));
    halted(node).forEach(known::add);
    known.addAll(countedAsLeader(node));
    known.add(new Span(node, toNs, toNs));
    known.sort(Comparator.comparingLong(Span::fromNs));
    long until = fromNs;
    for (Span span : known) {
      if (span.fromNs() <= toNs && span.fromNs() - until > Findings.MAX_SILENCE_NS) {
        return Optional.of(new Span(node, until, span.fromNs()));
      }
      until = Math.max(until, span.toNs());
    }
    return Optional.empty();
  }

  /**
   * When it changes nothing if the node led: while it was the reported leader, and before that
   * while its predecessor was halted.
   */
  private List<Span> countedAsLeader(String node) {
    List<Span> periods = new ArrayList<>();
    run.leaders().spans().stream().filter(span -> span.node().equals(node)).forEach(periods::add);
    for (var handover : run.leaders().handovers()) {
      Span from = handover.from();
      long reported = handover.to().fromNs();
      if (handover.to().node().equals(node)) {
        halted(from.node())
            .filter(halt -> halt.overlaps(from.fromNs(), reported))
            .map(halt ->
                new Span(
                    node, Math.max(halt.fromNs(), from.fromNs()), Math.min(halt.toNs(), reported)))
            .forEach(periods::add);
      }
    }
    return periods;
  }

  private Stream<Span> halted(String node) {
    return run.faults().stream()
        .filter(fault -> fault.appliedNs().isPresent() && halts(fault, node))
        .map(fault -> new Span(node, fault.startNs(), fault.healedNs().orElse(run.endNs())));
  }

  /** A supervisor may restart a killed agent, but not a paused one. */
  private static boolean halts(FaultSpan fault, String node) {
    return (HALTING.contains(fault.fault()) && fault.targets().contains(node))
        || (fault.fault().equals("pause") && fault.targets().contains(node + "/agent"));
  }
}
