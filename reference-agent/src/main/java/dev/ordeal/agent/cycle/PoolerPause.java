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

  /** The time that other members leave to the leader. */
  private static final Duration HEAD_START = Duration.ofSeconds(1);

  private static final Duration RESUME_POLL = Duration.ofMillis(500);
  private static final Duration RESUME_LIMIT = Duration.ofMinutes(10);

  private final World world;
  private final Optional<Poolers> configured;
  private final TaskGroup group;
  private final AgentMessages log;

  /** Counts this member's pauses; each takes over from the tasks that have not resumed yet. */
  private final AtomicLong generation = new AtomicLong();

  /** Written by the cycle alone. */
  private volatile Optional<Request> request = Optional.empty();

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
   * @param pending the request; empty if it is no longer in the store
   * @return to be run once this server has stopped, or is not going to; idempotent
   */
  Runnable begin(Optional<ManualFailover> pending) {
    Optional<Duration> longest = longestPause();
    if (longest.isEmpty()) {
      return () -> {};
    }
    // The other members resume the poolers for a dead leader only if they know of its request.
    if (pending.isEmpty()) {
      throw new PortFailure.Refused(
          "switchover canceled: its request was withdrawn during the checkpoint; try again");
    }
    generation.incrementAndGet();
    var task = new End(pending.get().revision(), longest.get());
    Mailbox<Boolean> stopped = world.mailbox();
    try {
      configured.orElseThrow().pause();
    } finally {
      group.spawnDedicated(
          "resume the poolers",
          () -> {
            stopped.take(task.deadline.since(world.monotonic()));
            task.run();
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
      earlier.filter(each -> !each.isHandled).ifPresent(each -> standIn(each, longest.get()));
    }
    request
        .filter(each -> !each.isHandled && (leader.isEmpty() || !each.leader.equals(leader)))
        .ifPresent(each -> {
          request = Optional.of(new Request(each.revision, each.leader, true));
          standIn(each, longest.get());
        });
  }

  private Optional<Duration> longestPause() {
    return configured.flatMap(Poolers::longestPause);
  }

  private void standIn(Request ended, Duration longest) {
    var task = new End(ended.revision, longest);
    group.spawn(
        "resume the poolers",
        () -> {
          world.sleep(HEAD_START);
          task.run();
        });
  }

  /** The end of the pause for one request. */
  private final class End {
    private final Poolers poolers = configured.orElseThrow();
    private final Poolers.Resumption resumption = poolers.resumption();
    private final long own = generation.get();
    private final long revision;
    private final Moment deadline;

    End(long revision, Duration longest) {
      this.revision = revision;
      deadline = world.monotonic().plus(longest);
    }

    void run() {
      boolean isDone =
          resumption.attempt(() -> {
            awaitPrimary();
            return isCurrent();
          });
      Moment end = world.monotonic().plus(RESUME_LIMIT);
      while (!isDone && isCurrent()) {
        if (world.monotonic().isAfter(end)) {
          log.error("could not resume PgBouncer; run RESUME on its console");
          return;
        }
        world.sleep(RESUME_POLL);
        isDone = resumption.attempt(this::isCurrent);
      }
    }

    private boolean isCurrent() {
      return generation.get() == own;
    }

    private void awaitPrimary() {
      while (isCurrent() && (mayBePausedAgain() || !poolers.leadToPrimary())) {
        if (!world.monotonic().isBefore(deadline)) {
          log.warning(
              "pgbouncer.pause_timeout has passed; resuming the poolers although pgbouncer.route"
                  + " may lead to no primary");
          return;
        }
        world.sleep(ROUTE_POLL);
      }
    }

    /** Whether a later request is pending, whose leader may have paused the poolers. */
    private boolean mayBePausedAgain() {
      return request.filter(each -> each.revision != revision && !each.isHandled).isPresent();
    }
  }
}
