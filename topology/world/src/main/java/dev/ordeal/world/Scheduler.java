package dev.ordeal.world;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Lets exactly one task of a simulated world run at a time. There is no scheduler thread: a task
 * that waits picks the next wake-up by (time, sequence), advances the clock to it and resumes its
 * task. Only the running task touches the non-volatile fields; resuming the next task publishes
 * them.
 */
final class Scheduler {
  private static final long NEVER = Long.MAX_VALUE;
  private static final long CHECK_MILLIS = 50;
  private static final int MOST_NAMED = 12;

  /** A shorter wait cannot overflow the clock, which never gets that far. */
  private static final long SHORT_SECONDS = 1_000_000_000;

  private final long seed;
  private final SimulationLimits limits;
  private final long lastInstant;

  /**
   * Due at this instant, in the order of scheduling: actions ({@link Runnable}) and {@link
   * Waiter}s.
   */
  private final ArrayDeque<Object> dueNow = new ArrayDeque<>();

  /**
   * Due later. What is due now by this queue was scheduled before everything in {@link #dueNow}.
   */
  private final WakeUps later = new WakeUps();

  /** Tasks that wait without a timeout, or whose group is frozen. */
  private final Set<SimulatedTask> waiting = new LinkedHashSet<>();

  private final AtomicBoolean ending = new AtomicBoolean();
  private final CountDownLatch over = new CountDownLatch(1);
  private volatile @Nullable SimulatedTask holder;
  private volatile @Nullable SimulationFailed failure;

  /** Not volatile: only the running task needs the exact value. */
  private long now;

  private long sequence;
  private long wakeUps;
  private boolean inAction;

  Scheduler(long seed, SimulationLimits limits) {
    this.seed = seed;
    this.limits = limits;
    this.lastInstant = limits.virtualTime().toNanos();
  }

  long nowNanos() {
    return now;
  }

  /**
   * How long the calling task's machine was suspended, by which its monotonic clock lags; zero for
   * actions.
   */
  long suspendedNanos() {
    SimulatedTask task = holder;
    return inAction || task == null ? 0 : task.group.suspendedNanos;
  }

  /** Removes the timeout of a wait, which must have one; returns its instant. */
  long removeTimeout(Waiter waiter) {
    return later.removeTimeout(waiter);
  }

  /** Gives a wait a timeout again, {@code nanos} from now; does nothing if the wait has ended. */
  void addTimeout(Waiter waiter, long nanos) {
    if (waiter.isLive()) {
      later.add(now + nanos, sequence++, waiter);
    }
  }

  /** The instant at which a wait of {@code limit} from now ends. */
  long deadline(Duration limit) {
    if (limit.isNegative()) {
      return now;
    }
    if (limit.getSeconds() < SHORT_SECONDS) {
      return now + limit.toNanos();
    }
    Duration end = Duration.ofNanos(now).plus(limit);
    return end.compareTo(Duration.ofNanos(NEVER)) >= 0 ? NEVER : end.toNanos();
  }

  /**
   * The calling task, which must be the running one.
   *
   * @throws IllegalStateException when a foreign thread calls: its order would not be deterministic
   */
  SimulatedTask current() {
    SimulatedTask task = holder;
    if (task == null || task.thread() != Thread.currentThread() || ending.get()) {
      throw new IllegalStateException(
          "thread '"
              + Thread.currentThread().getName()
              + "' is not the running task of this simulated world; seed "
              + seed);
    }
    return task;
  }

  /** Throws {@link IllegalStateException} when a foreign thread calls. */
  void checkCaller() {
    current();
  }

  /** The calling task in the wait that it is about to begin. */
  Waiter waiter() {
    return current().waiter();
  }

  /** Resumes {@code waiter} at this instant, after everything that is already due. */
  void wake(Waiter waiter) {
    if (waiter.isLive()) {
      waiter.woken = true;
      addNow(waiter);
    }
  }

  /** Runs {@code action} {@code nanos} from now, between the turns of tasks. */
  void after(long nanos, Runnable action) {
    checkCaller();
    if (nanos > 0) {
      later.add(now + nanos, sequence++, action);
      checkDue();
    } else {
      addNow(action);
    }
  }

  private void addNow(Object due) {
    dueNow.add(due);
    checkDue();
  }

  private void checkDue() {
    checkQueueLength(dueNow.size() + later.size(), "wake-ups are due");
  }

  void checkQueueLength(int length, String what) {
    if (length > limits.queueLength()) {
      throw new IllegalStateException(
          "simulation limit exceeded: more than " + limits.queueLength() + " " + what);
    }
  }

  /** Suspends the calling task until it is woken, or until {@code deadline}. */
  void await(long deadline, String what) {
    SimulatedTask self = current();
    if (inAction) {
      throw new IllegalStateException("an action waits for " + what + "; only tasks may wait");
    }
    self.waitsFor = what;
    if (deadline == NEVER) {
      waiting.add(self);
      self.waitsWithoutTimeout = true;
    } else if (deadline > now) {
      later.add(deadline, sequence++, self.waiter());
      checkDue();
    } else {
      addNow(self.waiter());
    }
    SimulatedTask next = next();
    if (next != self) {
      if (next != null) {
        next.resume();
      }
      self.parkUntilResumed();
    }
  }

  /** The body of a task's thread. */
  void runFirstTurn(SimulatedTask self, Runnable work) {
    self.parkUntilResumed();
    try {
      work.run();
    } catch (Throwable error) {
      fail(self + " failed: " + error, error);
      return;
    }
    self.end();
    SimulatedTask next = next();
    if (next != null) {
      next.resume();
    }
  }

  /**
   * Runs the actions that are due, takes the next live wake-up and makes its task the running one;
   * null when the run is over.
   */
  private @Nullable SimulatedTask next() {
    while (!ending.get()) {
      long instant = now;
      Object due;
      if (!dueNow.isEmpty() && later.firstTime() > instant) {
        due = dueNow.poll();
      } else {
        instant = later.firstTime();
        due = later.poll();
      }
      if (due instanceof Waiter waiter) {
        if (waiter.isLive() && mayRun(waiter) && !continuesAfterTimeout(waiter, instant)) {
          return takeTurn(waiter, instant) ? waiter.task : null;
        }
      } else if (due instanceof Runnable action) {
        if (advanceTo(instant)) {
          runAction(action);
        }
      } else {
        fail("deadlock in the simulation, no task can continue: " + waitingTasks(), null);
      }
    }
    return null;
  }

  /**
   * Calls the timeout callback of a wait that timed out, if it has one; whether the wait goes on.
   */
  private boolean continuesAfterTimeout(Waiter waiter, long instant) {
    TimeoutCallback timeoutCallback = waiter.timeoutCallback;
    if (timeoutCallback == null || waiter.woken) {
      return false;
    }
    if (advanceTo(instant)) {
      inAction = true;
      boolean continues = timeoutCallback.call();
      inAction = false;
      if (!continues) {
        return !waiter.isLive();
      }
      later.add(timeoutCallback.end(), sequence++, waiter);
    }
    return true;
  }

  /**
   * Whether the task's group is not frozen; a frozen group keeps the wake-up until it is thawed.
   */
  private boolean mayRun(Waiter waiter) {
    SimulatedTask task = waiter.task;
    if (!task.group.isFrozen()) {
      return true;
    }
    task.group.keepWakeUp(waiter);
    waiting.add(task);
    task.waitsWithoutTimeout = true;
    return false;
  }

  /** Makes the task of {@code waiter} the running one; false if that exceeded a limit. */
  private boolean takeTurn(Waiter waiter, long instant) {
    SimulatedTask task = waiter.task;
    // Set first, so that an exceeded limit names this task.
    holder = task;
    if (!advanceTo(instant)) {
      return false;
    }
    task.waiter = null;
    later.remove(waiter);
    if (task.waitsWithoutTimeout) {
      waiting.remove(task);
      task.waitsWithoutTimeout = false;
    }
    return true;
  }

  /** Advances the clock; false if that exceeded a limit and so ended the run. */
  private boolean advanceTo(long instant) {
    if (instant > now) {
      now = instant;
    }
    if (++wakeUps > limits.wakeUps()) {
      fail("simulation limit exceeded: more than " + limits.wakeUps() + " wake-ups", null);
      return false;
    }
    if (now > lastInstant) {
      fail(
          "simulation limit exceeded: more than "
              + DurationText.of(limits.virtualTime())
              + " of virtual time",
          null);
      return false;
    }
    return true;
  }

  private void runAction(Runnable action) {
    inAction = true;
    try {
      action.run();
    } catch (Throwable error) {
      fail("a scheduled action failed: " + error, error);
    } finally {
      inAction = false;
    }
  }

  private String waitingTasks() {
    List<String> waits = new ArrayList<>();
    for (SimulatedTask task : waiting) {
      if (!task.isDone()) {
        waits.add(
            task + " waits for " + task.waitsFor + (task.group.isFrozen() ? " and is frozen" : ""));
      }
    }
    int more = waits.size() - MOST_NAMED;
    String named = String.join(", ", waits.subList(0, Math.min(waits.size(), MOST_NAMED)));
    return (named.isEmpty() ? "no task is left" : named)
        + (more > 0 ? ", and " + more + " more" : "");
  }

  /** Ends the run without an error; no task is resumed any more. */
  void finish() {
    if (ending.compareAndSet(false, true)) {
      over.countDown();
    }
  }

  /** Ends the run with a message that names the running task, the virtual time and the seed. */
  private void fail(String reason, @Nullable Throwable cause) {
    if (!ending.compareAndSet(false, true)) {
      return;
    }
    SimulatedTask task = holder;
    String message =
        "%s (running task: %s, virtual time %.6f s, seed %d)"
            .formatted(reason, task == null ? "none" : task, now / 1e9, seed);
    failure = new SimulationFailed(message, cause);
    over.countDown();
  }

  /**
   * Starts {@code first} and waits, in wall time, for the end of the run.
   *
   * @throws SimulationFailed when the run was aborted
   */
  void run(SimulatedTask first) {
    holder = first;
    first.resume();
    long seen = 0;
    long seenAt = System.nanoTime();
    try {
      while (!over.await(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
        // Read without synchronization: a stale value is only noticed at a later check.
        long current = wakeUps;
        if (current != seen) {
          seen = current;
          seenAt = System.nanoTime();
        } else if (System.nanoTime() - seenAt >= limits.wallTime().toNanos()) {
          abortAtWallTimeLimit();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      fail("the simulation was interrupted", e);
    }
    SimulationFailed broken = failure;
    if (broken != null) {
      throw broken;
    }
  }

  private void abortAtWallTimeLimit() {
    SimulatedTask task = holder;
    var stack = new IllegalStateException("stack of the running task");
    if (task != null) {
      stack.setStackTrace(task.thread().getStackTrace());
    }
    fail(
        "the simulation made no progress for "
            + DurationText.of(limits.wallTime())
            + " of wall time; a task is looping or is blocked outside the simulated world",
        stack);
    if (task != null) {
      task.thread().interrupt();
    }
  }
}
