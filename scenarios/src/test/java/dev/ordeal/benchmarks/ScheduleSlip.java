package dev.ordeal.benchmarks;

import dev.ordeal.calibration.OpenSensors;
import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.evidence.ClientOutcome;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.language.WorkloadPlan;
import dev.ordeal.workload.Workload;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * The delay between the scheduled and the actual start of operations at a high rate.
 *
 * @param late the delay in nanoseconds of every operation that was sent
 * @param notSent the number of operations that were not sent because every client was busy
 * @param failed the number of operations that were sent but not acknowledged
 */
record ScheduleSlip(int perSecond, Duration time, Histogram late, long notSent, long failed) {
  /** The rate of the measurement, in operations per second. */
  static final int RATE = 1_000;

  /** The duration of the measurement. */
  static final Duration TIME = Duration.ofSeconds(20);

  /** The maximum delay of 99.9 % of the operations. */
  static final Duration LIMIT = Duration.ofMillis(50);

  private static final double PERCENTILE = 99.9;
  private static final int DIGITS = 3;
  private static final int WRITERS = 8;
  private static final Duration WARM_UP = Duration.ofSeconds(3);

  /** Runs a workload with {@link #RATE} writes per second and all sensors. */
  static ScheduleSlip of(ContainerEnvironment environment, World world) {
    var counter = new Counter(world);
    var plan =
        new WorkloadPlan(
            RATE,
            WRITERS,
            0,
            0,
            0,
            0,
            0,
            Duration.ofSeconds(2),
            WorkloadPlan.Reconnect.ONE_BY_ONE,
            false,
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            WorkloadPlan.USUAL_QUEUE_LIMIT);
    var workload = new Workload(world, counter, environment.sessions(), plan);
    try (var _ = new OpenSensors(environment, world)) {
      workload.start(List.of());
      world.sleep(WARM_UP);
      counter.begin();
      world.sleep(TIME);
      counter.end();
      workload.stop();
    }
    return counter.result();
  }

  /** The delay at the given percentile. */
  Duration atMost(double percent) {
    return Duration.ofNanos(late.getValueAtPercentile(percent));
  }

  boolean isGood() {
    return notSent == 0 && failed == 0 && atMost(PERCENTILE).compareTo(LIMIT) <= 0;
  }

  /** Counts the operations that were scheduled within a period. */
  static final class Counter implements Recorder {
    private final World world;
    private final Moment start;
    private final Histogram late = new Histogram(DIGITS);
    private long fromNs = Long.MAX_VALUE;
    private long toNs = Long.MAX_VALUE;
    private long notSent;
    private long failed;

    Counter(World world) {
      this.world = world;
      this.start = world.monotonic();
    }

    synchronized void begin() {
      fromNs = nowNs();
    }

    synchronized void end() {
      toNs = nowNs();
    }

    @Override
    public synchronized void record(Event event) {
      if (event instanceof Event.ClientOperation operation
          && fromNs <= operation.scheduledNs()
          && operation.scheduledNs() < toNs) {
        if (operation.error().equals(Optional.of(Event.ClientOperation.NOT_SENT))) {
          notSent++;
        } else {
          late.recordValue(Math.max(0, operation.sentNs() - operation.scheduledNs()));
          failed += operation.outcome() == ClientOutcome.OK ? 0 : 1;
        }
      }
    }

    @Override
    public long nowNs() {
      return world.monotonic().since(start).toNanos();
    }

    synchronized ScheduleSlip result() {
      return new ScheduleSlip(RATE, TIME, late, notSent, failed);
    }
  }
}
