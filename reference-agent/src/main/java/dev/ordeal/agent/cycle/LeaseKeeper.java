package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.Comparables.max;
import static dev.ordeal.agent.policy.model.Comparables.min;

import dev.ordeal.agent.policy.model.LeaseId;
import dev.ordeal.agent.policy.model.LeaseView;
import dev.ordeal.agent.policy.model.RemainingLease;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Renews this agent's lease in a task of its own, so that a cycle that waits for a server or a peer
 * does not delay a renewal. It renews only while cycles complete, because a key held by a hanging
 * agent would prevent a failover.
 *
 * <p>Deadlines count from the sending of a renewal, since the store may count from then, and use
 * the time to live that the store has granted if that is shorter. While the server may accept
 * writes, the lease that holds the leader key decides, because no other lease prevents a failover;
 * while the key is being moved between two leases, the earlier deadline applies.
 *
 * <p>The monotonic clock does not count the time during which a machine was suspended or a virtual
 * one paused. The wall clock does, but it also jumps when it is set. Only the store can tell the
 * two apart: after a jump the lease is renewed at once, and until then it counts as if the time had
 * passed, except for the time that an answer takes.
 */
final class LeaseKeeper {
  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  /** Time that a reachable store needs for an answer. */
  private static final Duration ANSWER = Duration.ofMillis(300);

  /** Smaller gains of the wall clock on the monotonic one are normal drift. */
  private static final Duration STEP = Duration.ofMillis(200);

  private final World world;
  private final Dcs dcs;
  private final GuardianControl guard;
  private final Watchdog watchdog;
  private final AgentMessages log;
  private final Mailbox<Boolean> wakeUps;
  private final Runnable onChange;

  private final Set<LeaseId> ownLeases = ConcurrentHashMap.newKeySet();

  private volatile LeaseView view;
  private volatile Duration timeToLive = Duration.ZERO;
  private volatile LeaseTiming timing =
      LeaseTiming.of(Duration.ofSeconds(30), Duration.ofSeconds(10));
  private volatile LeaseTerms terms = LeaseTerms.NONE;
  private Moment renewalSent;
  private Duration wallClockAhead;
  private volatile Moment suspendedUntil;
  private volatile Duration loopWait = Duration.ofSeconds(10);
  private volatile Moment cycleEnded;
  private volatile boolean guarding;
  private LeaseId guardedBy = LeaseId.NONE;
  private boolean uncounted;
  private volatile boolean feeding;
  private volatile @Nullable Moment agreedSent;
  private volatile boolean silenceLogged;
  private boolean failureLogged;

  /**
   * @param onChange called when the lease was granted, lost, or renewed after its deadline
   */
  LeaseKeeper(
      World world,
      Dcs dcs,
      GuardianControl guard,
      Watchdog watchdog,
      AgentMessages log,
      Runnable onChange) {
    this.world = world;
    this.dcs = dcs;
    this.guard = guard;
    this.watchdog = watchdog;
    this.log = log;
    this.wakeUps = world.mailbox();
    this.onChange = onChange;
    Moment now = world.monotonic();
    this.view = new LeaseView(Optional.empty(), now, now);
    this.cycleEnded = now;
    this.renewalSent = now;
    this.wallClockAhead = wallClockAhead();
    this.suspendedUntil = now;
  }

  void start(TaskGroup group) {
    world.onClockJump(
        group,
        () -> {
          allowForSuspension();
          onChange.run();
        });
    group.spawn(
        "lease keeper",
        () -> {
          while (true) {
            wakeUps.take(survivedRenewal() ? timing.renewEvery() : RETRY_DELAY);
          }
        });
  }

  /**
   * The lease, with later deadlines if all members of the failsafe list have agreed to them: no
   * member takes over before, whether or not the store is back.
   */
  LeaseView view() {
    allowForSuspension();
    Moment agreed = agreedSent;
    return agreed == null ? view : view.noSoonerThan(counted(Optional.empty(), agreed, timing));
  }

  /** As {@link #view()}, without the agreement of failsafe mode. */
  LeaseView byStore() {
    allowForSuspension();
    return view;
  }

  private synchronized void allowForSuspension() {
    Duration ahead = wallClockAhead();
    Duration suspended = ahead.minus(wallClockAhead);
    if (suspended.compareTo(STEP) < 0) {
      return;
    }
    wallClockAhead = ahead;
    suspendedUntil = world.monotonic();
    if (terms.equals(LeaseTerms.NONE)) {
      return;
    }
    renewalSent = asIfSent(renewalSent, suspended);
    view = view.noLaterThan(counted(Optional.empty(), renewalSent, held()));
    Moment agreed = agreedSent;
    agreedSent = agreed == null ? null : asIfSent(agreed, suspended);
    if (guarding) {
      allow();
    }
    wakeUps.put(true);
  }

  /**
   * Moves {@code sent} back by {@code suspended}, but leaves the store enough time to answer before
   * the lease expires.
   */
  private Moment asIfSent(Moment sent, Duration suspended) {
    Moment latest = world.monotonic().plus(ANSWER).minus(held().demoteAfter());
    return min(max(sent.minus(suspended), latest), sent);
  }

  /**
   * The greater of two measurements: a delay between reading the two clocks makes the result too
   * small.
   */
  private Duration wallClockAhead() {
    return max(aheadNow(), aheadNow());
  }

  private Duration aheadNow() {
    Instant wall = world.wallClock();
    return Duration.between(Instant.EPOCH, wall).minusNanos(world.monotonic().nanos());
  }

  /** Whether {@code lease} was granted to this process, even if it has since been replaced. */
  boolean isOwn(LeaseId lease) {
    return ownLeases.contains(lease);
  }

  LeaseTiming timing() {
    return timing;
  }

  /** How long the store keeps the last lease after a renewal; zero before the first grant. */
  Duration grantedTimeToLive() {
    return terms.granted();
  }

  /**
   * Sets the time to live; if it changes, the next renewal requests a new lease. There is no lease
   * before the first call: a key under a longer lease than the cluster's would delay a failover for
   * that long.
   */
  void useTiming(Duration newTimeToLive, Duration newLoopWait) {
    loopWait = newLoopWait;
    adjustTiming(newTimeToLive);
    if (timeToLive.isZero()) {
      // An agent started beside a running primary lets it continue until the first lease can be
      // granted.
      Moment firstBy = world.monotonic().plus(timing.renewalLimit());
      view = new LeaseView(Optional.empty(), firstBy, view.fenceBy());
    }
    if (!newTimeToLive.equals(timeToLive)) {
      timeToLive = newTimeToLive;
      wakeUps.put(true);
    }
  }

  private void adjustTiming(Duration requested) {
    Duration expected = terms.expectedFor(requested);
    timing = LeaseTiming.of(expected, loopWait);
    watchdog.useTiming(expected, loopWait);
  }

  void cycleEnded() {
    cycleEnded = world.monotonic();
    if (silenceLogged) {
      wakeUps.put(true);
    }
  }

  /**
   * The server may accept writes from now on: the guardian kills it when the lease expires.
   *
   * @param lease lease that holds the leader key, or will hold it
   * @return false, without any change, if that is no longer this agent's lease
   */
  synchronized boolean guardServer(LeaseId lease) {
    if (view.id().filter(lease::equals).isEmpty()) {
      return false;
    }
    guardedBy = lease;
    guarding = true;
    feeding = true;
    view = counted(view.id(), renewalSent, held());
    allow();
    repeatUncountedRenewal();
    return true;
  }

  /**
   * Activates the watchdog device, which resets the machine when the lease expires.
   *
   * @return whether the device's state allows this node to lead
   */
  boolean activateWatchdog() {
    return watchdog.activate();
  }

  /**
   * Another node is the leader: renewals no longer feed the watchdog for a server that still runs
   * here.
   */
  void anotherLeads() {
    feeding = false;
  }

  private synchronized void allow() {
    guard.allowUntil(view().fenceBy());
  }

  /** The server accepts no writes, or is in maintenance mode. */
  void releaseServer() {
    guarding = false;
    forget();
    repeatUncountedRenewal();
    watchdog.disable();
  }

  private synchronized void forget() {
    agreedSent = null;
    guard.release();
  }

  /** All members of the failsafe list have accepted the request sent at {@code sent}. */
  void failsafeAgreed(Moment sent) {
    allowForSuspension();
    if (guarding && !sent.isBefore(suspendedUntil)) {
      agree(sent);
      watchdog.feed(sent);
    }
  }

  private synchronized void agree(Moment sent) {
    agreedSent = sent;
    allow();
  }

  private boolean survivedRenewal() {
    try {
      return keep();
    } catch (RuntimeException e) {
      log.internalError("the lease renewal", e);
      return false;
    }
  }

  private boolean keep() {
    if (timeToLive.isZero()) {
      return true;
    }
    Duration silent = world.monotonic().since(cycleEnded);
    if (silent.compareTo(timeToLive) > 0 && view.id().isPresent()) {
      if (!silenceLogged) {
        silenceLogged = true;
        log.error(
            "not renewing the DCS lease because the agent seems to hang: its last HA cycle ended "
                + silent.toMillis()
                + " ms ago; restart the agent if this persists");
      }
      return true;
    }
    silenceLogged = false;
    Duration ahead = wallClockAhead();
    Moment sent = world.monotonic();
    try {
      Optional<LeaseId> id = view.id();
      if (id.isEmpty() || !terms.requested().equals(timeToLive)) {
        grant(sent, ahead);
      } else if (dcs.renewLease(id.get())) {
        boolean late =
            world.monotonic().isAfter(renewalSent.plus(RemainingLease.lateAfter(terms.reliedOn())));
        boolean recorded = dcs.recordRenewal(id.get(), late);
        boolean hadLapsed = !view.holds(world.monotonic());
        if (countRenewal(recorded, id.get(), sent, ahead) && hadLapsed) {
          onChange.run();
        }
      } else {
        log.warning("the DCS lease has expired or was revoked; requesting a new one");
        view = new LeaseView(Optional.empty(), view.demoteBy(), view.fenceBy());
        onChange.run();
        grant(world.monotonic(), wallClockAhead());
      }
      failureLogged = false;
      return true;
    } catch (PortFailure e) {
      if (!failureLogged) {
        failureLogged = true;
        log.warning(e.getMessage() + "; retrying");
      }
      return false;
    }
  }

  private void grant(Moment sent, Duration ahead) {
    Duration wanted = timeToLive;
    Lease lease = dcs.grantLease(wanted);
    ownLeases.add(lease.id());
    LeaseTerms before = terms;
    renewed(lease.id(), sent, ahead, LeaseTerms.of(wanted, lease));
    if (!terms.equals(before)) {
      terms.warning().ifPresent(log::warning);
    }
    if (terms.isShortened() || before.isShortened()) {
      adjustTiming(timeToLive);
    }
    onChange.run();
  }

  /** A server that accepts writes gains nothing by a renewal that the others cannot see. */
  private synchronized boolean countRenewal(
      boolean recorded, LeaseId id, Moment sent, Duration ahead) {
    uncounted = !recorded && guarding && id.equals(guardedBy);
    if (!uncounted) {
      renewed(id, sent, ahead, terms);
    }
    return !uncounted;
  }

  private synchronized void repeatUncountedRenewal() {
    if (uncounted) {
      uncounted = false;
      wakeUps.put(true);
    }
  }

  /**
   * @param ahead by how much the wall clock was ahead of the monotonic one before the renewal was
   *     sent
   */
  private synchronized void renewed(LeaseId id, Moment sent, Duration ahead, LeaseTerms granted) {
    renewalSent = sent;
    wallClockAhead = ahead;
    terms = granted;
    LeaseView counted = counted(Optional.of(id), sent, held());
    if (!guarding) {
      view = counted;
      return;
    }
    view = id.equals(guardedBy) ? counted : counted.noLaterThan(view);
    allow();
    if (id.equals(guardedBy) && feeding) {
      watchdog.feed(sent);
    }
  }

  private LeaseTiming held() {
    return LeaseTiming.of(terms.reliedOn(), loopWait);
  }

  private static LeaseView counted(Optional<LeaseId> id, Moment sent, LeaseTiming held) {
    return new LeaseView(id, sent.plus(held.demoteAfter()), sent.plus(held.fenceAfter()));
  }
}
