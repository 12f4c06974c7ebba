package dev.ordeal.sensors;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.evidence.Sensor;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * One sensor on one target, in a task of its own, so that a silent target delays no other sensor.
 */
abstract sealed class SensorTask permits ScheduledSensorTask, LeaderKeySensorTask {
  final World world;
  final Recorder recorder;
  private final Sensor sensor;
  private final String target;
  private final Duration interval;
  private final Mailbox<Optional<String>> stopRequests;

  SensorTask(World world, Recorder recorder, Sensor sensor, String target, Duration interval) {
    this.world = world;
    this.recorder = recorder;
    this.sensor = sensor;
    this.target = target;
    this.interval = interval;
    this.stopRequests = world.mailbox();
  }

  final Sensor sensor() {
    return sensor;
  }

  final String target() {
    return target;
  }

  /** The work of the task: samples until it is closed. */
  final void run() {
    recorder.record(new Event.SensorStarted(recorder.nowNs(), sensor, target, interval.toNanos()));
    String reason;
    try {
      reason = sampleUntilClosed();
    } catch (RuntimeException error) {
      // The evidence must show a failed sensor, so that no check passes for lack of its samples.
      reason = "failed: " + error;
    }
    recorder.record(new Event.SensorStopped(recorder.nowNs(), sensor, target, reason));
  }

  /** Samples until there is a reason to stop, and returns it. */
  abstract String sampleUntilClosed();

  /** Waits for a reason to stop; empty after {@code limit}, or when woken. */
  final Optional<String> awaitStop(Duration limit) {
    return stopRequests.take(limit).flatMap(Function.identity());
  }

  /** The same, with an action at the limit; see {@link Mailbox#take(Duration, Supplier)}. */
  final Optional<String> awaitStop(Duration limit, Supplier<Optional<Duration>> atLimit) {
    return stopRequests.take(limit, atLimit).flatMap(Function.identity());
  }

  /** Ends a wait, so that a new sampling rate applies at once. */
  final void wake() {
    stopRequests.put(Optional.empty());
  }

  /** Asks the sensor to stop after the current sample. */
  final void close(String reason) {
    stopRequests.put(Optional.of(reason));
  }
}
