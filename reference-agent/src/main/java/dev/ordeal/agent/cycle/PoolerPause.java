package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.ManualFailover;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Pauses the poolers for a switchover, and resumes them when their route leads to a primary again.
 *
 * <p>The leader does both. Every member also resumes them after a request has ended or its leader
 * has lost the key, so that they do not stay paused if the leader's agent dies.
 */
final class PoolerPause {
  private static final Duration ROUTE_POLL = Duration.ofMillis(10);

  /** A proxy that still has the old primary too sends every other session there. */
  private static final int SESSIONS_IN_A_ROW = 3;

  /** The time that other members leave to the leader. */
  private static final Duration HEAD_START = Duration.ofSeconds(1);

  private static final Duration RESUME_POLL = Duration.ofMillis(500);
  private static final Duration RESUME_LIMIT = Duration.ofMinutes(10);

  private final World world;
  private final Optional<Poolers> configured;
  private final TaskGroup group;
  private final AgentMessages log;

  /** Counts the requests, so that the end of one does not resume what the next one has paused. */
  private final AtomicLong generation = new AtomicLong();

  private Optional<Request> request = Optional.empty();

  /**
   * @param leader the member that may pause the poolers for it
   */
  private record Request(long revision, Optional<String> leader, boolean isHandled) {}

  PoolerPause(World world, Optional<Poolers> poolers, TaskGroup group, AgentMessages log) {
    this.world = world;
    this.configured = poolers;
    this.group = group;
    this.log = log;
  }

  /**
   * Pauses the poolers.
   *
   * @return to be run once this server has stopped, or is not going to; idempotent
   */
  Runnable begin() {
    Optional<Duration> longest = longestPause();
    if (longest.isEmpty()) {
      return () -> {};
    }
    long own = generation.incrementAndGet();
    Moment deadline = world.monotonic().plus(longest.get());
    Mailbox<Boolean> stopped = world.mailbox();
    try {
      configured.orElseThrow().pause();
    } finally {
      group.spawnDedicated(
          "resume the poolers",
          () -> {
            stopped.take(deadline.since(world.monotonic()));
            resume(own, deadline);
          });
    }
    return () -> stopped.put(true);
  }

  /**
   * Follows the requests for a switchover; called in every cycle that has read the store.
   *
   * @param due the present request, if its time has come
   * @param leader the holder of the leader key
   */
  void keep(Optional<ManualFailover> due, Optional<String> leader) {
    Optional<Duration> longest = longestPause();
    if (longest.isEmpty()) {
      return;
    }
    Optional<Long> revision = due.map(ManualFailover::revision);
    Optional<Request> earlier =
        request.filter(each -> !revision.equals(Optional.of(each.revision)));
    if (earlier.isPresent() || request.isEmpty()) {
      request =
          due.map(each -> new Request(each.revision(), each.leader().or(() -> leader), false));
      if (request.isPresent()) {
        generation.incrementAndGet();
      } else if (earlier.filter(each -> !each.isHandled).isPresent()) {
        standIn(longest.get());
      }
    }
    request
        .filter(each -> !each.isHandled && (leader.isEmpty() || !each.leader.equals(leader)))
        .ifPresent(each -> {
          request = Optional.of(new Request(each.revision, each.leader, true));
          standIn(longest.get());
        });
  }

  private Optional<Duration> longestPause() {
    return configured.flatMap(Poolers::longestPause);
  }

  private void standIn(Duration longest) {
    long own = generation.get();
    Moment deadline = world.monotonic().plus(longest);
    group.spawn(
        "resume the poolers",
        () -> {
          world.sleep(HEAD_START);
          resume(own, deadline);
        });
  }

  private void resume(long own, Moment deadline) {
    Poolers poolers = configured.orElseThrow();
    int inARow = 0;
    while (inARow < SESSIONS_IN_A_ROW && generation.get() == own) {
      if (!world.monotonic().isBefore(deadline)) {
        log.warning(
            "pgbouncer.route leads to no primary after pgbouncer.pause_timeout; resuming the"
                + " poolers anyway");
        break;
      }
      inARow = poolers.leadToPrimary() ? inARow + 1 : 0;
      if (inARow == 0) {
        world.sleep(ROUTE_POLL);
      }
    }
    Moment end = world.monotonic().plus(RESUME_LIMIT);
    while (generation.get() == own && !poolers.resume()) {
      if (world.monotonic().isAfter(end)) {
        log.error("could not resume PgBouncer; run RESUME on its console");
        return;
      }
      world.sleep(RESUME_POLL);
    }
  }
}
