package dev.ordeal.calibration;

import dev.ordeal.containers.ContainerEnvironment;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.EventCodec;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.sensors.SamplingIntervals;
import dev.ordeal.sensors.Sensors;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Runs all sensors until closed. Writes events as a run does, but to a temporary file. */
public final class OpenSensors implements Recorder, AutoCloseable {
  private final World world;
  private final Moment start;
  private final Path path;
  private final OutputStream file;
  private final Sensors sensors;

  public OpenSensors(ContainerEnvironment environment, World world) {
    this.world = world;
    this.start = world.monotonic();
    try {
      path = Files.createTempFile("ordeal-at-rest", ".jsonl");
      file =
          Files.newOutputStream(path, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException error) {
      throw new UncheckedIOException("could not create a temporary file for events", error);
    }
    sensors =
        new Sensors(world, this, environment.probes(), environment.plan(), SamplingIntervals.USUAL);
    sensors.start();
  }

  @Override
  public void record(Event event) {
    byte[] line = (EventCodec.line(event) + "\n").getBytes(StandardCharsets.UTF_8);
    synchronized (file) {
      try {
        file.write(line);
      } catch (IOException error) {
        throw new UncheckedIOException("could not write " + path, error);
      }
    }
  }

  @Override
  public long nowNs() {
    return world.monotonic().since(start).toNanos();
  }

  @Override
  public void close() {
    try (file) {
      sensors.stop();
    } catch (IOException error) {
      throw new UncheckedIOException("could not close " + path, error);
    }
  }
}
