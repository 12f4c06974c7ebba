package dev.ordeal.checks;

import dev.ordeal.analysis.FaultSpan;
import dev.ordeal.analysis.Leaders.Handover;
import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Evidence;
import dev.ordeal.evidence.LeaderSource;
import dev.ordeal.evidence.LongTable;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Views;
import dev.ordeal.names.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Cross-checks the leaders that were found by polling, where the leader key cannot be watched, with
 * the samples of agents or servers. A poll can be late, or miss a leader.
 */
final class PolledLeaders {
  private static final Set<String> HALTING = Set.of("power-off", "kill", "stop", "pause");

  private static final Function<Evidence, PolledLeaders> ANALYSIS = PolledLeaders::new;

  private final Run run;
  private final LeaderSource source;
  private final List<Report> reports;
  private final Map<String, List<Report>> leading;
  private final Map<String, List<Report>> denying;

  /** Whether a node led at an instant. A process that refuses connections does not. */
  private record Report(String node, long atNs, boolean leads, Optional<Integer> timeline) {}

  private PolledLeaders(Evidence evidence) {
    run = Run.of(evidence);
    source = LeaderSource.of(evidence);
    List<Optional<Report>> all = Views.map(evidence.events(), event -> report(event, source));
    reports =
        Views.sort(
            Views.map(Views.filter(all, Optional::isPresent), Optional::orElseThrow), Report::atNs);
    leading = Views.group(Views.filter(reports, Report::leads), Report::node);
    denying = Views.group(Views.filter(reports, report -> !report.leads()), Report::node);
  }

  private static List<Report> between(
      Map<String, List<Report>> byNode, String node, long fromNs, long toNs) {
    return Views.between(byNode.getOrDefault(node, List.of()), Report::atNs, fromNs, toNs);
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
    PolledLeaders polled = run.evidence().once(ANALYSIS);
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
        : reported.stream().map(run.evidence().once(ANALYSIS)::atPromotion).toList();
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
    return between(leading, node, ns, Long.MAX_VALUE).stream()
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
    List<String> nodes = List.copyOf(leading.keySet());
    var claims = new LongTable(3);
    Map<String, Report> previous = new HashMap<>();
    int highest = 0;
    for (Report report : reports) {
      Report before = previous.put(report.node(), report);
      if (report.leads() && report.timeline().orElse(highest) >= highest) {
        highest = report.timeline().orElse(highest);
        long since = before != null && continues(before, report) ? before.atNs() : report.atNs();
        claims.add(nodes.indexOf(report.node()), since, report.atNs());
      }
    }
    return Views.of(
        claims.size(),
        i -> new Span(nodes.get((int) claims.get(i, 0)), claims.get(i, 1), claims.get(i, 2)));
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
        Views.filter(
            claims,
            claim ->
                claim.node().equals(node)
                    && claim.overlaps(fromNs, toNs)
                    && !run.leaders().held(node, claim.fromNs(), claim.toNs())
                    && !isNextLeader(node, claim.toNs()));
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
    return between(denying, node, fromNs + 1, toNs - 1).isEmpty();
  }

  /** A period in which the node gave no report, could have led, and no other claimed to. */
  private Optional<Span> silence(String node, List<Span> claims, long fromNs, long toNs) {
    List<Span> answers =
        Views.map(
            Views.filter(reports, report -> report.node().equals(node)),
            report -> new Span(node, report.atNs(), report.atNs()));
    List<Span> periods = new ArrayList<>(halted(node).toList());
    periods.addAll(countedAsLeader(node));
    periods.add(new Span(node, toNs, toNs));
    List<Span> known =
        Views.sort(Views.concat(Views.<Span>concat(claims, answers), periods), Span::fromNs);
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
