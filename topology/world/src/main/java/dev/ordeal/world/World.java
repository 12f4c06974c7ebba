package dev.ordeal.world;

import java.time.Duration;
import java.time.Instant;
import java.util.random.RandomGenerator;

/**
 * Clocks, random numbers and tasks. All code of Ordeal waits through a world, so that the same
 * blocking code runs in real time ({@link RealWorld}) and in virtual time ({@link SimulatedWorld}).
 */
public interface World {
  /** Now, on the monotonic clock, which no fault changes. */
  Moment monotonic();

  /**
   * Now, on the system clock, which the fault {@code skew} may offset. Never compare it with a
   * deadline.
   */
  Instant wallClock();

  /**
   * Waits for {@code duration}; zero or less returns at once.
   *
   * @throws TaskKilled when the calling task's group is killed while it waits (real world only: in
   *     the simulated world a killed task is never resumed)
   */
  void sleep(Duration duration);

  /** Waits until {@code moment}; a moment that has passed returns at once. */
  default void sleepUntil(Moment moment) {
    sleep(moment.since(monotonic()));
  }

  /**
   * Runs {@code action}, as a task of {@code group}, whenever the wall clock has jumped ahead of
   * the monotonic one: the machine was suspended, or a virtual machine paused, and the monotonic
   * clock stood still. Setting the wall clock forward has the same effect.
   */
  void onClockJump(TaskGroup group, Runnable action);

  /**
   * A new group of tasks that are killed and frozen together, such as all tasks of one node. Every
   * call makes another group, even for the same name.
   */
  TaskGroup group(String name);

  /** A queue into which any task, and in the real world any thread, may put. */
  <T> Mailbox<T> mailbox();

  /**
   * A stream of random numbers derived from the world's seed and {@code name} alone: using one
   * stream does not change the others. The same name gives the same stream from its beginning.
   */
  RandomGenerator random(String name);
}
