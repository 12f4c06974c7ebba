package dev.ordeal.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Threads that are frozen at their next wait and killed by interruption, which also ends a blocking
 * socket read of a virtual thread.
 */
final class RealTaskGroup implements TaskGroup {
  private static final ScopedValue<RealTaskGroup> CURRENT = ScopedValue.newInstance();

  private final String name;
  private final RealWorld.ErrorListener errorListener;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition thawed = lock.newCondition();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean frozen;
  private volatile boolean killed;

  RealTaskGroup(String name, RealWorld.ErrorListener errorListener) {
    this.name = name;
    this.errorListener = errorListener;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Task spawn(String taskName, Runnable work) {
    return start(Thread.ofVirtual(), taskName, work);
  }

  @Override
  public Task spawnDedicated(String taskName, Runnable work) {
    return start(Thread.ofPlatform().daemon(), taskName, work);
  }

  private Task start(Thread.Builder builder, String taskName, Runnable work) {
    var task = new RealTask(taskName);
    lock.lock();
    try {
      if (killed) {
        throw new IllegalStateException("group '" + name + "' has been killed");
      }
      threads.removeIf(thread -> !thread.isAlive() && thread.getState() != Thread.State.NEW);
      Thread thread =
          builder
              .name(name + "/" + taskName)
              .unstarted(
                  () -> ScopedValue.where(CURRENT, this).run(() -> task.run(work, errorListener)));
      threads.add(thread);
      thread.start();
    } finally {
      lock.unlock();
    }
    return task;
  }

  @Override
  public void kill() {
    lock.lock();
    try {
      killed = true;
      thawed.signalAll();
      threads.forEach(Thread::interrupt);
      threads.clear();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void freeze() {
    setFrozen(true);
  }

  @Override
  public void thaw() {
    setFrozen(false);
  }

  private void setFrozen(boolean value) {
    lock.lock();
    try {
      frozen = value;
      thawed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean isKilled() {
    return killed;
  }

  /**
   * Waits as a task of the current group: throws {@link TaskKilled} when the group has been killed,
   * and does not return while it is frozen. Outside any group it only waits.
   */
  static <T> T waitHere(Callable<T> wait) {
    @Nullable RealTaskGroup group = CURRENT.isBound() ? CURRENT.get() : null;
    try {
      if (group != null) {
        group.awaitThaw();
      }
      T result = wait.call();
      if (group != null) {
        group.awaitThaw();
      }
      return result;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TaskKilled(Thread.currentThread().getName());
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException("a wait failed", e);
    }
  }

  private void awaitThaw() throws InterruptedException {
    // Without the lock, so that a dedicated task does not queue behind virtual threads.
    if (!frozen && !killed) {
      return;
    }
    lock.lock();
    try {
      while (frozen && !killed) {
        thawed.await();
      }
    } finally {
      lock.unlock();
    }
    if (killed) {
      throw new InterruptedException();
    }
  }

  private static final class RealTask implements Task {
    private final String name;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable Throwable failure;

    RealTask(String name) {
      this.name = name;
    }

    void run(Runnable work, RealWorld.ErrorListener errorListener) {
      try {
        work.run();
      } catch (TaskKilled e) {
        // Not a failure: a killed task has no result.
      } catch (Throwable e) {
        failure = e;
        errorListener.onError(name, e);
      } finally {
        ended.countDown();
      }
    }

    @Override
    public boolean isDone() {
      return ended.getCount() == 0;
    }

    @Override
    public boolean join(Duration limit) {
      boolean done = waitHere(() -> ended.await(limit.toNanos(), TimeUnit.NANOSECONDS));
      Throwable cause = failure;
      if (done && cause != null) {
        throw new TaskFailed(name, cause);
      }
      return done;
    }
  }
}
