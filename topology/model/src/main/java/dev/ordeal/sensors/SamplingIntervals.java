package dev.ordeal.sensors;

import java.time.Duration;

/**
 * The sampling interval of each sensor, and the time after which a target without an answer counts
 * as silent.
 *
 * <p>Commits are sampled most often, because they reveal the phases of a failover and two writers
 * at once; everything else changes no faster than the loops of agents and proxies. Without recent
 * events the sensors sample less often, but for those that checks rely on, the interval plus a
 * timeout must stay below the gap that makes a check inconclusive (1 s). At rest they may together
 * use 15 % of one core ({@code scenarios/benchmarks/measure --at-rest}), since a larger load would
 * distort the run.
 */
public record SamplingIntervals(
    Interval server,
    Interval commit,
    Interval agent,
    Interval store,
    Interval proxy,
    Duration silence) {
  /**
   * The sampling interval of one kind of sensor.
   *
   * @param active the time between two samples shortly after an event
   * @param calmEvery without recent events only every n-th of those samples is taken; 1 for all of
   *     them
   * @param span how long an event is recent
   */
  public record Interval(Duration active, int calmEvery, Duration span) {
    private static Interval ofMillis(long active, int calmEvery) {
      return new Interval(Duration.ofMillis(active), calmEvery, Duration.ofSeconds(10));
    }
  }

  /** The intervals for judged runs. */
  public static final SamplingIntervals USUAL =
      new SamplingIntervals(
          Interval.ofMillis(100, 3),
          new Interval(Duration.ofMillis(20), 4, Duration.ofSeconds(2)),
          Interval.ofMillis(300, 1),
          Interval.ofMillis(1000, 3),
          Interval.ofMillis(100, 3),
          Duration.ofMillis(500));
}
