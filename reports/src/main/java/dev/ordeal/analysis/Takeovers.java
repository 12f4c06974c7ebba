package dev.ordeal.analysis;

import java.util.List;
import java.util.Optional;

/**
 * Tells a fast failover from a stolen leader key. The run must have that feature; the commits of
 * the former leader must have paused for half of its timeout, the time after which a ballot is
 * opened; and it must commit nothing on that timeline which was sent after the change.
 *
 * <p>Limits: if steps change the settings, the feature counts as on in the whole run, with its
 * shortest timeout. A leader that has not committed yet counts as paused.
 */
public final class Takeovers {
  /** The pause must lie within this time before the change, or within a longer timeout. */
  private static final long BALLOT_NS = 5_000_000_000L;

  private Takeovers() {}

  /**
   * @param lostNs when the key passed directly from {@code former} to another node
   */
  public static boolean isFastFailover(Run run, String former, long lostNs) {
    Optional<Double> timeout = timeout(run);
    if (timeout.isEmpty()) {
      return false;
    }
    List<WriteSpan.Commit> commits = commitsOnLastTimeline(run, former, lostNs);
    List<WriteSpan.Commit> before =
        commits.stream().filter(commit -> commit.atNs() <= lostNs).toList();
    long timeoutNs = Math.round(timeout.get() * 1e9);
    long fromNs = lostNs - Math.max(BALLOT_NS, timeoutNs);
    if (!before.isEmpty()) {
      // Before its first commit the node was a standby, which is no sign of a failure.
      fromNs = Math.max(fromNs, before.getFirst().sentNs());
    }
    long until = mayLeadAgain(run, former, lostNs);
    return longestPause(before, fromNs, lostNs) >= timeoutNs / 2
        && commits.stream().noneMatch(commit -> commit.sentNs() > lostNs && commit.atNs() <= until);
  }

  /** Whether {@code outage} ended by a fast failover. */
  public static boolean ended(Run run, Outage outage) {
    Optional<String> former = run.leaders().at(outage.fromNs());
    return former.isPresent()
        && directHandover(outage).filter(at -> isFastFailover(run, former.get(), at)).isPresent();
  }

  /** When the key passed to another node in {@code outage}, if it was not seen to be free. */
  public static Optional<Long> directHandover(Outage outage) {
    return outage.phases().stream()
        .filter(part -> part.name().equals("election") && part.known())
        .filter(election -> election.fromNs() == election.toNs())
        .map(Outage.Part::toNs)
        .findFirst();
  }

  /** In seconds; empty if the run has no fast failover. */
  public static Optional<Double> timeout(Run run) {
    return Optional.ofNullable(run.evidence().run().agentTiming().get("fast_failover_timeout"));
  }

  /**
   * The commits of {@code node} that may be on the timeline of its last one before {@code atNs}.
   */
  private static List<WriteSpan.Commit> commitsOnLastTimeline(Run run, String node, long atNs) {
    List<WriteSpan.Commit> commits =
        run.commits().stream().filter(commit -> commit.node().equals(node)).toList();
    Optional<Integer> timeline =
        commits.stream()
            .filter(commit -> commit.atNs() <= atNs)
            .reduce((earlier, later) -> later)
            .flatMap(WriteSpan.Commit::timeline);
    return commits.stream()
        .filter(commit ->
            timeline.isEmpty() || commit.timeline().isEmpty() || commit.timeline().equals(timeline))
        .toList();
  }

  private static long longestPause(List<WriteSpan.Commit> commits, long fromNs, long toNs) {
    long last = fromNs;
    long longest = 0;
    for (WriteSpan.Commit commit : commits) {
      longest = Math.max(longest, commit.atNs() - last);
      last = Math.max(last, commit.atNs());
    }
    return Math.max(longest, toNs - last);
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
