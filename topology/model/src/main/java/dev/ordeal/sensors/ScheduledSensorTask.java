package dev.ordeal.sensors;

import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.sensors.SamplingIntervals.Interval;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Samples at fixed instants, {@code start + k * interval}, and only at some of them without recent
 * events. A sample that takes longer than the interval skips the instants it covers, so the
 * schedule never drifts.
 */
final class ScheduledSensorTask extends SensorTask {
  private final SensorProbe probe;
  private final long intervalNs;
  private final int calmEvery;
  private final Duration phase;
  private final SamplingRate rate;
  private final BooleanSupplier answersAtOnce;
  private Moment first;
  private long last;
  private long due;

  record SensorTarget(Sensor sensor, String target) {}

  /**
   * @param phase delay of the first sample, so that not all sensors sample at once
   * @param answersAtOnce whether a sample would return without waiting
   */
  ScheduledSensorTask(
      World world,
      Recorder recorder,
      SensorTarget target,
      Interval interval,
      Duration phase,
      SensorProbe probe,
      BooleanSupplier answersAtOnce) {
    super(world, recorder, target.sensor(), target.target(), interval.active());
    this.probe = probe;
    this.intervalNs = interval.active().toNanos();
    this.calmEvery = interval.calmEvery();
    this.phase = phase;
    this.rate = new SamplingRate(world, interval.span());
    this.answersAtOnce = answersAtOnce;
    this.first = world.monotonic();
    this.last = -calmEvery;
  }

  void raiseRate() {
    if (rate.raise()) {
      wake();
    }
  }

  @Override
  String sampleUntilClosed() {
    first = world.monotonic().plus(phase);
    while (true) {
      due = nextDue();
      var reason = awaitStop(untilDue(), this::sampleWithoutWaiting);
      if (reason.isPresent()) {
        return reason.get();
      }
      if (!untilDue().isPositive()) {
        sample();
      }
    }
  }

  /**
   * Samples if that needs no wait, and returns the time until the next sample is due; otherwise
   * empty.
   */
  private Optional<Duration> sampleWithoutWaiting() {
    if (!answersAtOnce.getAsBoolean()) {
      return Optional.empty();
    }
    sample();
    due = nextDue();
    return Optional.of(untilDue());
  }

  private void sample() {
    probe.take().forEach(recorder::record);
    last = due;
  }

  private long nextDue() {
    int stride = rate.isHigh() ? 1 : calmEvery;
    return Math.max(last + stride, Math.ceilDiv(sinceFirst(), intervalNs));
  }

  private Duration untilDue() {
    return Duration.ofNanos(due * intervalNs - sinceFirst());
  }

  private long sinceFirst() {
    return world.monotonic().nanos() - first.nanos();
  }
}
