package dev.ordeal.analysis;

import dev.ordeal.evidence.CommitResult;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Reach;
import dev.ordeal.evidence.Views;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Classifies a direct change of the leader key between two nodes: a legitimate fast failover, or a
 * stolen key. The run must have that feature; the commits of the former leader must have paused for
 * half of its timeout, the time after which a ballot is opened, or one must have waited for all of
 * it; and it must commit nothing on that timeline which was sent after the change.
 *
 * <p>Limits: if steps change the settings, the feature counts as on in the whole run, with its
 * shortest timeout. A leader that has not committed yet counts as paused.
 */
public final class Takeovers {
  /** The pause must lie within this time before the change, or within a longer timeout. */
  private static final long BALLOT_NS = 5_000_000_000L;

  /** The agent accepts no shorter {@code fast_failover_timeout}. */
  private static final double LEAST_TIMEOUT_SECONDS = 0.1;

  /** Why the leader key passed from one node to another without being free. */
  public enum Kind {
    FAST_FAILOVER,
    STOLEN,
    /**
     * No commit was seen for long enough, but no test write was seen to fail or wait either; or the
     * timeout is unknown, or shorter than configured by the agents' report.
     */
    UNKNOWN
  }

  private Takeovers() {}

  /**
   * @param lostNs when the key passed directly from {@code former} to another node
   */
  public static Kind classify(Run run, String former, long lostNs) {
    if (!arePossible(run, lostNs)) {
      return Kind.STOLEN;
    }
    List<WriteSpan.Commit> commits = commitsOnLastTimeline(run, former, lostNs);
    long until = mayLeadAgain(run, former, lostNs);
    if (commits.stream().anyMatch(commit -> commit.sentNs() > lostNs && commit.atNs() <= until)) {
      return Kind.STOLEN;
    }
    List<WriteSpan.Commit> before = Views.between(commits, WriteSpan.Commit::atNs, 0, lostNs);
    Optional<Double> known =
        configuredTimeout(run).or(() -> shortestTimeout(availability(run, lostNs)));
    boolean hasPaused =
        known.stream()
            .flatMap(timeout -> pauses(before, former, lostNs, timeout).stream())
            .anyMatch(pause -> isObserved(run, pause));
    if (hasPaused
        || known.filter(timeout -> wasTooSlow(run, former, lostNs, timeout)).isPresent()) {
      return Kind.FAST_FAILOVER;
    }
    // A command may have shortened the timeout, even after the last sample before the change. An
    // agent's report does not prove that, so it makes the case unknown at best.
    double shortest =
        Math.min(
            known.orElse(LEAST_TIMEOUT_SECONDS),
            shortestTimeout(run.evidence().of(Event.FastFailoverSample.class))
                .orElse(Double.MAX_VALUE));
    return pauses(before, former, lostNs, shortest).isEmpty() ? Kind.STOLEN : Kind.UNKNOWN;
  }

  /** How the leader lost its key in {@code outage}; empty unless another node overwrote it. */
  public static Optional<Kind> during(Run run, Outage outage) {
    return run.leaders()
        .at(outage.fromNs())
        .flatMap(former -> outage.detectedNs().flatMap(at -> at(run, former, at)));
  }

  /** How {@code former} lost the key at {@code lostNs}; empty unless another node overwrote it. */
  public static Optional<Kind> at(Run run, String former, long lostNs) {
    return run.leaders().changes().stream()
        .filter(change -> change.atNs() == lostNs && !change.leader().equals(Optional.of(former)))
        .findFirst()
        .flatMap(Event.LeaderKeyChanged::leader)
        .map(_ -> classify(run, former, lostNs));
  }

  /**
   * Whether fast failover is configured, or an agent had reported it as available by {@code atNs}.
   */
  public static boolean arePossible(Run run, long atNs) {
    return configuredTimeout(run).isPresent() || availability(run, atNs).findAny().isPresent();
  }

  /** In seconds. */
  private static Optional<Double> configuredTimeout(Run run) {
    return Optional.ofNullable(run.evidence().run().agentTiming().get("fast_failover_timeout"));
  }

  /** In seconds, and never less than an agent may use. */
  private static Optional<Double> shortestTimeout(Stream<Event.FastFailoverSample> samples) {
    return samples
        .flatMap(sample -> sample.timeout().stream())
        .min(Double::compare)
        .map(timeout -> Math.max(timeout, LEAST_TIMEOUT_SECONDS));
  }

  private static Stream<Event.FastFailoverSample> availability(Run run, long untilNs) {
    return run.evidence()
        .of(Event.FastFailoverSample.class)
        .filter(sample -> sample.atNs() <= untilNs && sample.obstacle().isEmpty());
  }

  /** Why fast failover was not available at {@code atNs}, as the leader had last reported it. */
  public static Optional<String> obstacle(Run run, long atNs) {
    Optional<String> leader = run.leaders().at(atNs);
    return run.evidence()
        .of(Event.AgentSample.class)
        .filter(sample -> sample.atNs() <= atNs && sample.reach() == Reach.ANSWERED)
        .filter(sample -> leader.equals(Optional.of(sample.node())))
        .reduce((earlier, later) -> later)
        .flatMap(last ->
            run.evidence()
                .of(Event.FastFailoverSample.class)
                .filter(sample -> sample.atNs() == last.atNs() && sample.node().equals(last.node()))
                .findFirst())
        .flatMap(Event.FastFailoverSample::obstacle);
  }

  /**
   * The commits of {@code node} that may be on the timeline of its last one before {@code atNs}.
   */
  private static List<WriteSpan.Commit> commitsOnLastTimeline(Run run, String node, long atNs) {
    List<WriteSpan.Commit> commits =
        Views.filter(run.commits(), commit -> commit.node().equals(node));
    Optional<Integer> timeline =
        commits.stream()
            .filter(commit -> commit.atNs() <= atNs)
            .reduce((earlier, later) -> later)
            .flatMap(WriteSpan.Commit::timeline);
    return Views.filter(
        commits,
        commit ->
            timeline.isEmpty()
                || commit.timeline().isEmpty()
                || commit.timeline().equals(timeline));
  }

  /** The pauses of {@code former} that would justify a ballot with this timeout in seconds. */
  private static List<Span> pauses(
      List<WriteSpan.Commit> commits, String former, long lostNs, double timeout) {
    long timeoutNs = Math.round(timeout * 1e9);
    long fromNs = lostNs - Math.max(BALLOT_NS, timeoutNs);
    if (!commits.isEmpty()) {
      // Before its first commit the node was a standby, which is no sign of a failure.
      fromNs = Math.max(fromNs, commits.getFirst().sentNs());
    }
    return pauses(commits, new Span(former, fromNs, lostNs), timeoutNs / 2);
  }

  /** The parts of {@code window} without a commit that last at least {@code leastNs}. */
  private static List<Span> pauses(List<WriteSpan.Commit> commits, Span window, long leastNs) {
    List<Span> pauses = new ArrayList<>();
    long last = window.fromNs();
    for (WriteSpan.Commit commit : commits) {
      if (commit.atNs() - last >= leastNs) {
        pauses.add(new Span(window.node(), last, commit.atNs()));
      }
      last = Math.max(last, commit.atNs());
    }
    if (window.toNs() - last >= leastNs) {
      pauses.add(new Span(window.node(), last, window.toNs()));
    }
    return pauses;
  }

  /**
   * Whether a test write waited for the whole timeout shortly before the change. Over slow links,
   * the commits of many clients still complete one after another, without a pause.
   */
  private static boolean wasTooSlow(Run run, String former, long lostNs, double timeout) {
    long timeoutNs = Math.round(timeout * 1e9);
    return run.evidence()
        .of(Event.CommitProbe.class)
        .filter(probe -> probe.node().equals(former))
        .filter(probe -> probe.atNs() >= lostNs - Math.max(BALLOT_NS, timeoutNs))
        .anyMatch(probe -> Math.min(probe.atNs(), lostNs) - probe.sentNs() >= timeoutNs);
  }

  /** Whether a test write failed during the pause, or waited for half of it. */
  private static boolean isObserved(Run run, Span pause) {
    return run.evidence()
        .of(Event.CommitProbe.class)
        .filter(probe -> probe.node().equals(pause.node()))
        .anyMatch(probe -> {
          long sharedNs =
              Math.min(probe.atNs(), pause.toNs()) - Math.max(probe.sentNs(), pause.fromNs());
          return sharedNs >= (probe.result() == CommitResult.COMMITTED ? pause.lengthNs() / 2 : 0);
        });
  }

  /**
   * The watch may report late that it has the key again, so the end of the holder before counts.
   */
  private static long mayLeadAgain(Run run, String former, long lostNs) {
    return run.leaders().handovers().stream()
        .filter(handover -> handover.to().node().equals(former) && handover.to().fromNs() > lostNs)
        .mapToLong(handover -> handover.from().toNs())
        .findFirst()
        .orElse(run.endNs());
  }
}
