package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.policy.model.WalComparison;
import dev.ordeal.agent.policy.replication.ReplicationSources;
import dev.ordeal.agent.policy.takeover.Suspicion;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Asks the leader for its timeline history and WAL, at most once a second: while replication makes
 * no progress, and once for each new leader, since a different timeline with the same number
 * streams without progress. The cycle must not wait for a dead leader, whose key may become free: a
 * late answer serves the next cycle. Each answer is reported once.
 */
final class WalComparisonQuery {
  private static final Duration EVERY = Duration.ofSeconds(1);
  private static final Duration LIMIT = Duration.ofMillis(100);

  private final Postgres postgres;
  private final BoundedQuery<Answer> query;
  private volatile Optional<Upstream> target = Optional.empty();
  private volatile Optional<Upstream> source = Optional.empty();
  private Optional<Answer> lastAnswer = Optional.empty();
  private Optional<Upstream> lastAuthority = Optional.empty();
  private boolean isNew;
  private Moment lastQuery;
  private final AtomicLong queries = new AtomicLong();

  /** The last query that may have seen the WAL before a job, such as a rewind, changed it. */
  private long outdated;

  /**
   * The comparison of this server's WAL with that of {@code leader} when asked; empty without an
   * answer.
   */
  private record Answer(long number, Upstream leader, Optional<WalComparison> comparison) {}

  WalComparisonQuery(Postgres postgres, TaskGroup group, Moment begin) {
    this.postgres = postgres;
    this.query = new BoundedQuery<>(group, "query the leader's timeline history", this::ask);
    this.lastQuery = begin;
  }

  WalComparison compare(Observation seen) {
    if (seen.job().isPresent() || !seen.server().isReplica()) {
      outdated = queries.get();
    }
    if (seen.server().isReplica()
        && seen.job().isEmpty()
        && seen.memory().server().timelineOrigin().isDuplicatedByLeader(seen)) {
      return WalComparison.DUPLICATE_TIMELINE;
    }
    // A server that was not a replica may have been promoted in between, so the leader is asked
    // again.
    Optional<Upstream> authority =
        seen.server().isReplica()
            ? ReplicationSources.authority(seen, seen.server().replication().upstream())
            : Optional.empty();
    boolean isLed =
        seen.otherLeader().filter(Member::hasAddress).isPresent()
            || (seen.isStandbyCluster() && seen.isNamedLeader());
    if (!authority.equals(lastAuthority)) {
      lastAuthority = authority;
      isNew = true;
      // A streaming replica can wait until the change of leader is complete.
      lastQuery = seen.server().replication().streaming() ? seen.now() : lastQuery;
    }
    boolean ask =
        seen.storeReachable()
            && seen.server().isReplica()
            && (isNew || mayBeStuck(seen))
            && seen.job().isEmpty()
            && authority.filter(server -> isCurrent(seen, server)).isPresent()
            && isLed
            && !Suspicion.isUrgent(seen)
            && seen.now().since(lastQuery).compareTo(EVERY) > 0;
    if (!ask) {
      return WalComparison.UNKNOWN;
    }
    lastQuery = seen.now();
    target = authority;
    source = seen.server().replication().upstream().filter(_ -> !seen.isStandbyCluster());
    Optional<Answer> answer = query.latest(LIMIT).filter(found -> found.number() > outdated);
    boolean isNewAnswer = !answer.equals(lastAnswer);
    lastAnswer = answer;
    Optional<WalComparison> comparison =
        answer
            .filter(found -> isNewAnswer && authority.filter(found.leader()::equals).isPresent())
            .flatMap(Answer::comparison);
    isNew &= !comparison.equals(Optional.of(WalComparison.CONTINUES));
    return comparison.orElse(WalComparison.UNKNOWN);
  }

  /** A replica that only reads the archive never streams; it is stuck only on another timeline. */
  private static boolean mayBeStuck(Observation seen) {
    return seen.tags().noStream() && !seen.isStandbyCluster()
        ? ReplicationSources.mayHaveDiverged(seen)
        : !seen.server().replication().streaming();
  }

  /** WAL that has diverged from a former leader's may well be continued by the present one. */
  private static boolean isCurrent(Observation seen, Upstream authority) {
    return ReplicationSources.authority(seen, ReplicationSources.upstream(seen))
        .filter(current -> current.name().equals(authority.name()))
        .isPresent();
  }

  private Answer ask() {
    Upstream leader = target.orElseThrow();
    return new Answer(queries.incrementAndGet(), leader, compare(leader));
  }

  private Optional<WalComparison> compare(Upstream leader) {
    return postgres
        .compareWal(leader)
        .map(comparison ->
            comparison == WalComparison.CONTINUES && isLeftBehind()
                ? WalComparison.WAL_MISSING
                : comparison);
  }

  private boolean isLeftBehind() {
    return source.flatMap(postgres::isLeftBehind).orElse(false);
  }
}
