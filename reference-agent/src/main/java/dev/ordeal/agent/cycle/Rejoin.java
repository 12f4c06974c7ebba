package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.Observation;
import dev.ordeal.agent.policy.ReplicationSources;
import dev.ordeal.agent.policy.Upstream;
import dev.ordeal.agent.policy.WalFit;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Starts the server as a replica, after a rewind if its WAL has diverged.
 *
 * <p>If the upstream does not report its timeline history, divergence is unknown. Where the cluster
 * has moved to another timeline, the start then waits for an answer, but only for a time to live: a
 * leader that hangs gives up its key only for a running replica. A replica that starts without the
 * answer is rewound as soon as there is one. Nothing counts as a failure while the upstream does
 * not answer, since a failure permits the removal of the data directory.
 */
final class Rejoin {
  private static final Duration RETRY = Duration.ofMillis(500);

  private final AgentParts parts;
  private final Runnable stopReplica;
  private final Runnable removeFragments;
  private volatile Optional<Moment> waitingSince = Optional.empty();

  Rejoin(AgentParts parts, Runnable stopReplica, Runnable removeFragments) {
    this.parts = parts;
    this.stopReplica = stopReplica;
    this.removeFragments = removeFragments;
  }

  /** Returns whether the server was started; if not, a later cycle tries again. */
  boolean run(Observation seen, Optional<Upstream> upstream) {
    Postgres postgres = parts.postgres();
    Optional<Upstream> authority = ReplicationSources.authority(seen.settings(), upstream);
    Optional<WalFit> fit = authority.flatMap(postgres::fitTo);
    stopReplica.run();
    boolean unknown = authority.isPresent() && fit.isEmpty();
    boolean suspect = unknown && ReplicationSources.mayHaveDiverged(seen);
    if (suspect && isWithinWait(seen)) {
      return postpone("waiting for the timeline history of " + authority.get().name());
    }
    if (fit.equals(Optional.of(WalFit.DIVERGED)) && seen.settings().rewind().used()) {
      Upstream source = authority.orElseThrow();
      parts.log().info("running pg_rewind from " + source.name());
      try {
        postgres.rewind(source);
      } catch (PortFailure e) {
        if (postgres.fitTo(source).isPresent()) {
          throw e;
        }
        return postpone(e.getMessage() + "; " + source.name() + " does not answer");
      }
    }
    try {
      removeFragments.run();
      postgres.startAsReplica(upstream, ServerJobs.START_LIMIT);
    } catch (PortFailure e) {
      if (!suspect) {
        throw e;
      }
      return postpone(e.getMessage() + "; it may have to be rewound");
    }
    waitingSince = Optional.empty();
    return true;
  }

  private boolean isWithinWait(Observation seen) {
    Moment now = parts.world().monotonic();
    Moment since = waitingSince.orElse(now);
    waitingSince = Optional.of(since);
    return now.isBefore(since.plus(seen.settings().timing().timeToLive()));
  }

  private boolean postpone(String reason) {
    parts.log().warning("not started as a replica: " + reason);
    parts.world().sleep(RETRY);
    return false;
  }
}
