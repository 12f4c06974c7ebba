package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.world.Moment;
import java.util.Optional;

/**
 * Starts the server as a replica, after a rewind if its WAL has diverged.
 *
 * <p>If the upstream does not report its timeline history, divergence is unknown. Where the cluster
 * has moved to another timeline, the start then waits for an answer, but only for a time to live: a
 * leader that hangs gives up its key only for a running replica. A replica that starts without the
 * answer is rewound as soon as there is one.
 */
final class Rejoin {
  /** The result of a comparison while {@code leader} held the key. */
  record Comparison(Optional<String> leader, WalComparison comparison) {
    WalComparison in(StoreView store) {
      return store.leader().map(LeaderKey::name).equals(leader)
          ? comparison
          : WalComparison.UNKNOWN;
    }
  }

  private final AgentParts parts;
  private final CycleChannel cycle;
  private final RepairBackoff backoff;
  private final Runnable stopReplica;
  private final Runnable removeFragments;
  private volatile Optional<Moment> waitingSince = Optional.empty();

  Rejoin(AgentParts parts, CycleChannel cycle, Runnable stopReplica, Runnable removeFragments) {
    this.parts = parts;
    this.cycle = cycle;
    this.backoff = new RepairBackoff(parts.world());
    this.stopReplica = stopReplica;
    this.removeFragments = removeFragments;
  }

  /** Whether the last rewind has failed too recently for another. */
  boolean waits(Observation seen) {
    return backoff.waits(seen);
  }

  void run(Observation seen, Optional<Upstream> upstream) {
    Postgres postgres = parts.postgres();
    Optional<Upstream> authority = ReplicationSources.authority(seen, upstream);
    WalComparison comparison = compare(seen, authority);
    stopReplica.run();
    if (authority.isPresent()
        && comparison == WalComparison.UNKNOWN
        && ReplicationSources.mayHaveDiverged(seen)
        && isWithinWait(seen)) {
      throw new PortFailure.Refused(
          "could not read the timeline history of " + authority.get().name());
    }
    Optional<Upstream> streamsFrom = upstream;
    if (comparison == WalComparison.DIVERGED && seen.settings().rewind().used()) {
      Upstream source = authority.orElseThrow();
      parts.log().info("running pg_rewind from " + source.name());
      try {
        postgres.rewind(source);
        backoff.succeeded();
        streamsFrom = ReplicationSources.afterRewind(upstream, source);
      } catch (PortFailure.Unavailable e) {
        // Postponed or canceled, which is no reason to remove the data directory.
        cycle.report(new Report.WalCompared(Optional.empty()));
        backoff.failed(seen);
        throw e;
      } catch (PortFailure e) {
        // If the source has gone away, the failure says nothing about this data directory.
        if (compare(seen, authority) == WalComparison.DIVERGED) {
          backoff.failed(seen);
        }
        throw e;
      }
    } else if (comparison == WalComparison.DIVERGED
        || comparison == WalComparison.DUPLICATE_TIMELINE) {
      cycle.report(new Report.StartsUnrepaired());
    }
    removeFragments.run();
    postgres.startAsReplica(streamsFrom, ServerJobs.START_LIMIT);
    waitingSince = Optional.empty();
    cycle.report(new Report.WalCompared(Optional.empty()));
  }

  /** Records the result: after a failure it decides whether the data directory may be removed. */
  private WalComparison compare(Observation seen, Optional<Upstream> authority) {
    cycle.report(new Report.WalCompared(Optional.empty()));
    WalComparison comparison =
        authority.flatMap(parts.postgres()::compareWal).orElse(WalComparison.UNKNOWN);
    cycle.report(
        new Report.WalCompared(
            Optional.of(new Comparison(seen.store().leader().map(LeaderKey::name), comparison))));
    return comparison;
  }

  private boolean isWithinWait(Observation seen) {
    Moment now = parts.world().monotonic();
    Moment since = waitingSince.orElse(now);
    waitingSince = Optional.of(since);
    return now.isBefore(since.plus(seen.settings().timing().timeToLive()));
  }
}
