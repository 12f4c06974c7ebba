package dev.ordeal.analysis;

import java.util.List;
import java.util.Optional;

/**
 * Tells a fast failover from a stolen leader key. The run must have that feature; the commits of
 * the former leader must have paused for half of its timeout, the time after which a ballot is
 * opened; and it must commit nothing on that timeline which was sent after the change.
 *
 * <p>Limit: if steps change the settings, the feature counts as on in the whole run, with its
 * shortest timeout.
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
    List<WriteSpan.Commit> commits =
        run.commits().stream().filter(commit -> commit.node().equals(former)).toList();
    List<WriteSpan.Commit> before =
        commits.stream().filter(commit -> commit.atNs() <= lostNs).toList();
    Optional<Integer> timeline = before.isEmpty() ? Optional.empty() : before.getLast().timeline();
    long timeoutNs = Math.round(timeout.get() * 1e9);
    long until = mayLeadAgain(run, former, lostNs);
    return longestPause(before, lostNs - Math.max(BALLOT_NS, timeoutNs), lostNs) >= timeoutNs / 2
        && commits.stream()
            .filter(commit ->
                timeline.isEmpty()
                    || commit.timeline().isEmpty()
                    || commit.timeline().equals(timeline))
            .noneMatch(commit -> commit.sentNs() > lostNs && commit.atNs() <= until);
  }

  /** Whether {@code outage} ended by a fast failover, without the key having been free. */
  public static boolean ended(Run run, Outage outage) {
    Optional<String> former = run.leaders().at(outage.fromNs());
    return former.isPresent()
        && outage.phases().stream()
            .filter(part -> part.name().equals("election") && part.known())
            .filter(election -> election.fromNs() == election.toNs())
            .anyMatch(election -> isFastFailover(run, former.get(), election.toNs()));
  }

  /** In seconds; empty if the run has no fast failover. */
  public static Optional<Double> timeout(Run run) {
    return Optional.ofNullable(run.evidence().run().agentTiming().get("fast_failover_timeout"));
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
