package dev.ordeal.agent.zookeeper;

import static dev.ordeal.agent.policy.model.Comparables.clamp;
import static dev.ordeal.agent.policy.model.Comparables.max;
import static dev.ordeal.agent.policy.model.Comparables.min;
import static dev.ordeal.agent.store.MemberFailure.Kind.LEASE_GONE;
import static dev.ordeal.agent.store.MemberFailure.Kind.UNREACHABLE;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Connection;
import dev.ordeal.agent.zookeeper.ZooKeeperApi.Session;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The session that is a lease. It can use only one member at a time, and moves when its connection
 * is lost or another member commits a transaction while this one is silent. So it stays where it is
 * when all members are slow.
 */
final class LeaseSession {
  private static final Duration LEAST_PATIENCE = Duration.ofMillis(100);
  private static final Duration MOST_PATIENCE = Duration.ofSeconds(1);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(25);

  /**
   * A follower forwards a write without extending the session. It tells the leader only in its next
   * reply to a ping, which may never arrive, so the session may expire as counted from the request
   * before. Requests at least this often keep the difference within the margin of a long lease.
   */
  private static final Duration TOUCH_INTERVAL = Duration.ofSeconds(1);

  private final World world;
  private final TaskGroup tasks;
  private final Supplier<Ensemble> ensemble;
  private final ClusterNodes cluster;
  private final Session session;

  /** Holds one message while no task is moving the session. */
  private final Mailbox<Boolean> mayMove;

  private volatile Attachment attached;
  private Moment wantedUntil;
  private volatile boolean shortened;
  private volatile boolean ended;

  private record Attachment(ZooKeeperApi member, Connection connection) {}

  private LeaseSession(
      World world,
      TaskGroup tasks,
      Supplier<Ensemble> ensemble,
      ClusterNodes cluster,
      Attachment attached) {
    this.world = world;
    this.tasks = tasks;
    this.ensemble = ensemble;
    this.cluster = cluster;
    this.attached = attached;
    this.session = attached.connection().session();
    this.wantedUntil = world.monotonic().plus(session.timeout());
    this.mayMove = world.mailbox();
    mayMove.put(true);
  }

  /** Creates a session; the caller starts {@link #keep}. */
  static LeaseSession open(
      World world,
      TaskGroup tasks,
      Supplier<Ensemble> ensemble,
      ClusterNodes cluster,
      Duration timeout,
      Deadline end)
      throws MemberFailure {
    Attachment first =
        retried(
            end, () -> attach(ensemble.get(), end, (member, limit) -> member.open(timeout, limit)));
    return new LeaseSession(world, tasks, ensemble, cluster, first);
  }

  Session session() {
    return session;
  }

  /** False if a member has shortened the timeout. */
  boolean renew(Deadline end) throws MemberFailure {
    want(end.at());
    try {
      return call(
          (connection, until) -> {
            cluster.confirm(connection, until);
            return !shortened;
          },
          end);
    } finally {
      want(world.monotonic());
    }
  }

  private synchronized void want(Moment from) {
    wantedUntil = from.plus(session.timeout());
  }

  /** In one step, so that no renewal can succeed once the session is to be closed. */
  private synchronized Duration leftOrEnd() {
    Duration left = wantedUntil.since(world.monotonic());
    if (!left.isPositive()) {
      ended = true;
    }
    return left;
  }

  /** Repeats the request, after moving the session, until it is answered. */
  <T> T call(MemberLink.Request<T> request, Deadline end) throws MemberFailure {
    try {
      return retried(end, () -> attempt(attachment(end), request, end));
    } catch (MemberFailure e) {
      if (e.kind() == LEASE_GONE) {
        abandon();
      }
      throw e;
    }
  }

  /**
   * Runs until the session has ended, and ends it when {@link #renew} has not been called for its
   * timeout: the client's own pings would keep the keys of a hanging agent for ever.
   */
  void keep() {
    while (!ended) {
      Duration left = leftOrEnd();
      try {
        if (left.isPositive()) {
          touchWithin(min(left, TOUCH_INTERVAL));
        } else {
          attached.connection().closeSession(session.timeout());
        }
      } catch (MemberFailure e) {
        // The next renewal finds another member; without one the session expires.
      }
    }
    abandon();
  }

  /** Takes all of {@code time}. */
  private void touchWithin(Duration time) throws MemberFailure {
    Moment end = world.monotonic().plus(time);
    try {
      attached.connection().read(List.of(cluster.root()), List.of(), time);
    } finally {
      world.sleepUntil(end);
    }
  }

  /**
   * Moves the session to a new connection, and uses the old one meanwhile. If that fails, the next
   * request chooses a member.
   */
  void move(Deadline end) {
    Attachment before = attached;
    try {
      Attachment next =
          attach(ensemble.get(), end, (member, limit) -> member.resume(session, limit));
      if (!adopt(next, before, end)) {
        next.connection().disconnect();
      }
    } catch (MemberFailure e) {
      // The next request tries again, and reports the failure.
    } finally {
      before.connection().disconnect();
    }
  }

  /** False if a request has moved the session in the meantime. */
  private boolean adopt(Attachment next, Attachment before, Deadline end) {
    if (mayMove.take(max(end.at().since(world.monotonic()), Duration.ZERO)).isEmpty()) {
      return false;
    }
    try {
      if (attached.equals(before) || !attached.connection().isOpen()) {
        use(next);
      }
      return attached.equals(next) && !ended;
    } finally {
      mayMove.put(true);
    }
  }

  private void use(Attachment next) {
    shortened |= next.connection().session().timeout().compareTo(session.timeout()) < 0;
    attached = next;
  }

  /** Leaves the session to expire. */
  void abandon() {
    ended = true;
    attached.connection().disconnect();
  }

  private interface Step<T> {
    T run() throws MemberFailure;
  }

  private static <T> T retried(Deadline end, Step<T> step) throws MemberFailure {
    while (true) {
      try {
        return step.run();
      } catch (MemberFailure e) {
        if (e.kind() != UNREACHABLE || end.hasPassed()) {
          throw e;
        }
        end.world().sleep(RETRY_INTERVAL);
        if (end.hasPassed()) {
          throw e;
        }
      }
    }
  }

  private <T> T attempt(Attachment used, MemberLink.Request<T> request, Deadline end)
      throws MemberFailure {
    Duration patience = clamp(session.timeout().dividedBy(8), LEAST_PATIENCE, MOST_PATIENCE);
    Mailbox<Boolean> done = world.mailbox();
    tasks.spawn("watch over a request", () -> leaveIfSilent(used, done, patience, end));
    try {
      return request.on(used.connection(), end);
    } catch (MemberFailure e) {
      if (e.kind() == UNREACHABLE && !end.hasPassed()) {
        used.connection().disconnect();
      }
      throw e;
    } finally {
      done.put(true);
    }
  }

  /**
   * @param done receives true when the request has ended, false when another member has answered
   */
  private void leaveIfSilent(
      Attachment used, Mailbox<Boolean> done, Duration patience, Deadline end) {
    if (done.take(patience).isPresent()) {
      return;
    }
    Consumer<Ensemble.Probe> onProbe =
        probe -> {
          if (probe.failure().isEmpty()) {
            done.put(false);
          }
        };
    try (var _ = ensemble.get().race(Optional.of(used.member()), end, onProbe)) {
      // After an election or a stall all members answer together, so this one gets a little longer.
      if (done.take(end.at().since(world.monotonic())).equals(Optional.of(false))
          && !endsWithin(done, RETRY_INTERVAL)) {
        used.connection().disconnect();
      }
    }
  }

  private boolean endsWithin(Mailbox<Boolean> done, Duration limit) {
    Moment end = world.monotonic().plus(limit);
    Optional<Boolean> next;
    do {
      next = done.take(end.since(world.monotonic()));
    } while (next.equals(Optional.of(false)));
    return next.isPresent();
  }

  private Attachment attachment(Deadline end) throws MemberFailure {
    if (mayMove.take(end.left()).isEmpty()) {
      throw Deadline.missed();
    }
    try {
      if (!ended && !attached.connection().isOpen()) {
        use(attach(ensemble.get(), end, (member, limit) -> member.resume(session, limit)));
      }
      if (ended) {
        throw new MemberFailure(LEASE_GONE, "the session has ended");
      }
      return attached;
    } finally {
      mayMove.put(true);
    }
  }

  private interface Connect {
    Connection to(ZooKeeperApi member, Duration limit) throws MemberFailure;
  }

  private static Attachment attach(Ensemble ensemble, Deadline end, Connect connect)
      throws MemberFailure {
    Moment asked = end.world().monotonic();
    ZooKeeperApi member = ensemble.fastest(end);
    // A connection takes about three round trips; the member may also have failed just now.
    Duration enough = end.world().monotonic().since(asked).multipliedBy(4).plus(MOST_PATIENCE);
    return new Attachment(member, connect.to(member, min(end.left(), enough)));
  }
}
