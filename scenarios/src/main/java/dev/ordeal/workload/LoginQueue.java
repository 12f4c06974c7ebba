package dev.ordeal.workload;

import dev.ordeal.environment.running.Session;
import dev.ordeal.environment.running.SessionFailure;
import dev.ordeal.environment.running.Sessions;
import dev.ordeal.environment.running.Sessions.Entry;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Opens the sessions of one pool one after another, with a pause after a failure, as HikariCP and
 * PgBouncer do. Hundreds of concurrent logins during and after an outage would take CPU time that
 * the nodes need to recover. A login without an answer delays the others only briefly, until the
 * silence has lasted for {@link #SHORT_SILENCE}. Then one login begins per {@link #TURN_LIMIT}: a
 * proxy keeps those that clients have given up, and more would fill it as no pool does.
 */
final class LoginQueue {
  /**
   * How long to wait for a turn: much longer than a login takes, much shorter than one that times
   * out.
   */
  static final Duration TURN_LIMIT = Duration.ofMillis(250);

  /** The pause after a failed login; it delays the detection of the end of an outage by as much. */
  static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(20);

  /**
   * The minimum time between two reported recoveries, since single failed sessions are not outages.
   */
  private static final Duration BETWEEN_RECOVERIES = Duration.ofSeconds(1);

  /** How long logins may go unanswered before fewer are tried. */
  static final Duration SHORT_SILENCE = Duration.ofSeconds(3);

  private final World world;
  private final Sessions sessions;
  private final Mailbox<Turn> turns;
  private final Runnable onRecovery;
  private final AtomicBoolean outage = new AtomicBoolean();
  private volatile Moment nextRecovery;
  private volatile Moment exclusiveUntil;

  /** The start of the first login since the last answer; empty if there was none. */
  private Optional<Moment> silentSince = Optional.empty();

  private Moment latestStart;

  /** The turn of the login in progress. */
  private Optional<Held> held = Optional.empty();

  /** Permission for the next login, from that moment on. */
  private record Turn(Moment from) {}

  private record Held(Turn turn, Moment since) {}

  /**
   * @param onRecovery called when the first session opens after an outage
   */
  LoginQueue(World world, Sessions sessions, Runnable onRecovery) {
    this.world = world;
    this.sessions = sessions;
    this.onRecovery = onRecovery;
    this.nextRecovery = world.monotonic();
    this.exclusiveUntil = nextRecovery;
    this.latestStart = nextRecovery;
    this.turns = world.mailbox();
    turns.put(new Turn(world.monotonic()));
  }

  /** The logins of one client of the pool. */
  OfClient ofClient(int number) {
    return new OfClient(this, sessions.ofClient(number));
  }

  /** A client's sessions may come from an address of its own. */
  record OfClient(LoginQueue pool, Sessions sessions) {
    /**
     * Waits for its turn, for three times {@link #TURN_LIMIT} at most, and opens a session.
     *
     * @param limit for the login itself
     */
    Session open(Entry entry, Duration limit) throws SessionFailure {
      return pool.open(sessions, entry, limit);
    }

    /** Opens a session without waiting for a turn, for clients that all reconnect at once. */
    Session openAtOnce(Entry entry, Duration limit) throws SessionFailure {
      return sessions.open(entry, limit);
    }
  }

  private Session open(Sessions own, Entry entry, Duration limit) throws SessionFailure {
    Optional<Turn> turn = turns.take(TURN_LIMIT).or(this::awaitCurrentLogin);
    turn.map(taken -> taken.from().since(world.monotonic()))
        .filter(Duration::isPositive)
        .ifPresent(world::sleep);
    Optional<Duration> delay = reserveStart();
    if (delay.isEmpty()) {
      turn.ifPresent(turns::put);
      throw new SessionFailure(
          ClientOutcome.DEFINITE, "timeout", "earlier logins are still unanswered", null);
    }
    delay.filter(Duration::isPositive).ifPresent(world::sleep);
    Moment start = world.monotonic();
    turn.ifPresent(taken -> hold(new Held(taken, start)));
    Duration pause = PAUSE_AFTER_FAILURE;
    try {
      Session session = own.open(entry, limit);
      pause = Duration.ZERO;
      opened();
      return session;
    } catch (SessionFailure failure) {
      lost();
      Moment now = world.monotonic();
      if (turn.isPresent() && now.since(start).compareTo(TURN_LIMIT) < 0) {
        exclusiveUntil = now.plus(TURN_LIMIT);
      }
      throw failure;
    } finally {
      if (world.monotonic().since(start).compareTo(limit) < 0) {
        endSilence();
      }
      passTurn(each -> turn.filter(taken -> taken == each.turn()).isPresent(), pause);
      if (world.monotonic().since(start).compareTo(TURN_LIMIT) < 0) {
        passTurn(this::isOverdue, pause);
      }
    }
  }

  private synchronized void hold(Held turn) {
    held = Optional.of(turn);
  }

  private synchronized void passTurn(Predicate<Held> ends, Duration pause) {
    if (held.filter(ends).isPresent()) {
      held = Optional.empty();
      turns.put(new Turn(world.monotonic().plus(pause)));
    }
  }

  /**
   * A login to a dead server hangs until its time limit. If it kept its turn although others are
   * answered again, each of them would wait for {@link #TURN_LIMIT}, and the end of the outage
   * would be noticed that much later.
   */
  private boolean isOverdue(Held turn) {
    return world.monotonic().since(turn.since()).compareTo(TURN_LIMIT) >= 0;
  }

  /** Returns the time until a login may begin; empty if another one is waiting for that. */
  private synchronized Optional<Duration> reserveStart() {
    Moment now = world.monotonic();
    silentSince = silentSince.or(() -> Optional.of(now));
    boolean isLong = isSilenceLong(now);
    if (isLong && latestStart.isAfter(now)) {
      return Optional.empty();
    }
    Moment paced = latestStart.plus(TURN_LIMIT);
    latestStart = isLong && paced.isAfter(now) ? paced : now;
    return Optional.of(latestStart.since(now));
  }

  private boolean isSilenceLong(Moment now) {
    return silentSince.filter(since -> now.since(since).compareTo(SHORT_SILENCE) >= 0).isPresent();
  }

  /** Restores the full rate of logins for {@link #SHORT_SILENCE}; returns whether it was lower. */
  synchronized boolean endSilence() {
    boolean wasLong = isSilenceLong(world.monotonic());
    silentSince = Optional.empty();
    return wasLong;
  }

  /**
   * While logins are refused, the queue is full of clients whose wait is nearly over. If they all
   * went ahead during the first login that succeeds, they would slow it down, and lengthen the
   * measured outage.
   */
  private Optional<Turn> awaitCurrentLogin() {
    return Optional.of(exclusiveUntil.since(world.monotonic()))
        .filter(Duration::isPositive)
        .flatMap(turns::take);
  }

  /** Notes that a session broke or could not be opened. */
  void lost() {
    outage.set(true);
  }

  private void opened() {
    Moment now = world.monotonic();
    if (outage.get() && !now.isBefore(nextRecovery) && outage.getAndSet(false)) {
      nextRecovery = now.plus(BETWEEN_RECOVERIES);
      onRecovery.run();
    }
  }
}
