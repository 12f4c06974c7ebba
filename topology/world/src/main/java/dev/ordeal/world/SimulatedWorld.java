package dev.ordeal.world;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A world of virtual time: every task is a virtual thread, exactly one runs at any moment, and the
 * clock jumps to the next wake-up when it waits. Wake-ups are ordered by (time, sequence), so a
 * seed always gives the same run. Three things differ from {@link RealWorld}: a killed task is
 * never resumed, not even for its {@code finally} blocks; an uncaught error of a task ends the run;
 * and no foreign thread may use the world.
 *
 * <p>Code between two waits takes no virtual time. A task that blocks on anything but its world
 * stops the run until {@link SimulationLimits#wallTime}. With many simulations, start the JVM with
 * {@code -Djdk.trackAllThreads=false}, or the JVM keeps every abandoned task in memory.
 */
public final class SimulatedWorld implements World {
  private static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

  private final long seed;
  private final Scheduler scheduler;

  private SimulatedWorld(long seed, SimulationLimits limits) {
    this.seed = seed;
    this.scheduler = new Scheduler(seed, limits);
  }

  /** The first task of a run. */
  @FunctionalInterface
  public interface Body {
    void run(SimulatedWorld world) throws Exception;
  }

  /** The first task of a run that returns a result. */
  @FunctionalInterface
  public interface Computation<T> {
    T compute(SimulatedWorld world) throws Exception;
  }

  /**
   * Runs {@code body} in a new world and returns when it has ended; tasks that still run then are
   * abandoned.
   *
   * @throws SimulationFailed when a task failed (the cause), a limit was exceeded, or no task could
   *     go on; the message has the task, the virtual time and the seed
   */
  public static void run(long seed, SimulationLimits limits, Body body) {
    var world = new SimulatedWorld(seed, limits);
    var group = new SimulatedTaskGroup(world.scheduler, "run");
    world.scheduler.run(
        new SimulatedTask(
            world.scheduler,
            group,
            "main",
            () -> {
              run(body, world);
              world.scheduler.finish();
            }));
  }

  /** As {@link #run}, but returns a result. */
  public static <T> T compute(long seed, SimulationLimits limits, Computation<T> computation) {
    List<T> result = new ArrayList<>();
    run(seed, limits, world -> result.add(computation.compute(world)));
    return result.getFirst();
  }

  private static void run(Body body, SimulatedWorld world) {
    try {
      body.run(world);
    } catch (RuntimeException failure) {
      throw failure;
    } catch (Exception failure) {
      throw new IllegalStateException("the simulated run failed: " + failure, failure);
    }
  }

  /** Offsets the wall clock that tasks of {@code group} see; zero resets it. */
  public void skew(TaskGroup group, Duration offset) {
    SimulatedTaskGroup ownGroup = ownGroup(group);
    scheduler.checkCaller();
    boolean forward = offset.compareTo(ownGroup.skew) > 0;
    ownGroup.skew = offset;
    if (forward) {
      ownGroup.runClockActions();
    }
  }

  /**
   * Suspends the machine of {@code group}: its tasks and the monotonic clock that they see stop,
   * while the wall clock keeps running.
   */
  public void suspend(TaskGroup group) {
    ownGroup(group).suspend();
  }

  /** Resumes the machine; its tasks wait for the rest of their timeouts. */
  public void resume(TaskGroup group) {
    ownGroup(group).resume();
  }

  private static SimulatedTaskGroup ownGroup(TaskGroup group) {
    if (!(group instanceof SimulatedTaskGroup ownGroup)) {
      throw new IllegalArgumentException("group '" + group.name() + "' belongs to another world");
    }
    return ownGroup;
  }

  /**
   * Runs {@code action} {@code nanos} from now, before any task that is woken later. An action
   * costs much less than resuming a task. It must not wait, and it belongs to no group: if killing
   * or freezing a group should stop the action, the action itself has to check.
   */
  public void after(long nanos, Runnable action) {
    scheduler.after(nanos, action);
  }

  /** Nanoseconds of virtual time since the beginning, including any suspension. */
  public long nanos() {
    return scheduler.nowNanos();
  }

  @Override
  public Moment monotonic() {
    return new Moment(scheduler.nowNanos() - scheduler.suspendedNanos());
  }

  @Override
  public Instant wallClock() {
    return ORIGIN.plusNanos(scheduler.nowNanos()).plus(scheduler.current().group.skew);
  }

  @Override
  public void sleep(Duration duration) {
    scheduler.checkCaller();
    if (duration.isPositive()) {
      scheduler.await(scheduler.deadline(duration), "its sleep to end");
    }
  }

  /** Runs the action at once; the real world notices the jump only at its next check. */
  @Override
  public void onClockJump(TaskGroup group, Runnable action) {
    ownGroup(group).onClockJump(action);
  }

  @Override
  public TaskGroup group(String name) {
    return new SimulatedTaskGroup(scheduler, name);
  }

  @Override
  public <T> Mailbox<T> mailbox() {
    return new SimulatedMailbox<>(scheduler);
  }

  @Override
  public RandomGenerator random(String name) {
    return RandomStreams.stream(seed, name);
  }
}
