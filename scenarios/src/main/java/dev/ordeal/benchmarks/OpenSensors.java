package dev.ordeal.benchmarks;

import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.sensors.SamplingIntervals;
import dev.ordeal.sensors.Sensors;
import dev.ordeal.world.World;

/** Runs all sensors until closed; their events are written to a temporary file. */
final class OpenSensors implements AutoCloseable {
  private final EventFile events;
  private final Sensors sensors;

  OpenSensors(ContainerEnvironment environment, World world) {
    events = new EventFile(world);
    sensors =
        new Sensors(
            world, events, environment.probes(), environment.plan(), SamplingIntervals.USUAL);
    sensors.start();
  }

  /** A recorder that writes to the same file. */
  Recorder recorder() {
    return events;
  }

  @Override
  public void close() {
    try {
      sensors.stop();
    } finally {
      events.close();
    }
  }
}
