package dev.ordeal.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A task of a simulated world: a virtual thread that runs only while the scheduler lets it. */
final class SimulatedTask implements Task {
  final SimulatedTaskGroup group;

  /** The task's current or next wait; null until {@link #waiter()} creates it. */
  @Nullable Waiter waiter;

  /** Whether the scheduler lists it among the tasks without a timeout. */
  boolean waitsWithoutTimeout;

  /** What the task waits for, for messages. */
  String waitsFor = "its first turn";

  private final Scheduler scheduler;
  private final String name;
  private final Thread thread;
  private final List<Waiter> joining = new ArrayList<>();
  private boolean started;
  private boolean ended;
  private volatile boolean mayRun;

  SimulatedTask(Scheduler scheduler, SimulatedTaskGroup group, String name, Runnable work) {
    this.scheduler = scheduler;
    this.group = group;
    this.name = name;
    this.thread =
        Thread.ofVirtual()
            .name(group.name() + "/" + name)
            .unstarted(() -> scheduler.runFirstTurn(this, work));
  }

  Thread thread() {
    return thread;
  }

  /** The task's current wait, or the one that it is about to begin. */
  Waiter waiter() {
    Waiter latest = waiter;
    if (latest == null) {
      latest = new Waiter(this);
      waiter = latest;
    }
    return latest;
  }

  @Override
  public boolean isDone() {
    return ended || group.isKilled();
  }

  @Override
  public boolean join(Duration limit) {
    long deadline = scheduler.deadline(limit);
    while (!isDone()) {
      if (scheduler.nowNanos() >= deadline) {
        return false;
      }
      joining.add(scheduler.waiter());
      scheduler.await(deadline, "the end of " + this);
    }
    return true;
  }

  void end() {
    ended = true;
    wakeJoining();
  }

  void wakeJoining() {
    joining.forEach(scheduler::wake);
    joining.clear();
  }

  /** Lets the thread run; called by the task that ran before. */
  void resume() {
    mayRun = true;
    if (started) {
      LockSupport.unpark(thread);
    } else {
      started = true;
      thread.start();
    }
  }

  /** Waits, on the task's own thread, until it is resumed, which may never happen. */
  void parkUntilResumed() {
    while (!mayRun) {
      LockSupport.park(this);
    }
    mayRun = false;
  }

  @Override
  public String toString() {
    return "'" + group.name() + "/" + name + "'";
  }
}
