package dev.ordeal.evidence;

import dev.ordeal.world.AtomicFile;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes a run folder during the run. Every event is passed to the operating system before {@link
 * #record} returns, so that a killed process loses at most the line it was writing. The run begins
 * when the writer is opened; a folder that already has a run is refused.
 */
public final class RunWriter implements Recorder, AutoCloseable {
  private final RunFolder folder;
  private final World world;
  private final Moment start;
  private final OutputStream events;

  private RunWriter(RunFolder folder, World world, OutputStream events) {
    this.folder = folder;
    this.world = world;
    this.start = world.monotonic();
    this.events = events;
  }

  /**
   * @param scenarioText the text of the scenario file; stored as {@link
   *     RunDescription#scenarioFile}
   * @throws UncheckedIOException when the folder cannot be written, or already has a run
   */
  public static RunWriter open(Path path, RunDescription run, String scenarioText, World world) {
    var folder = new RunFolder(path);
    try {
      Files.createDirectories(path);
      OutputStream events =
          Files.newOutputStream(
              folder.events(), StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND);
      var writer = new RunWriter(folder, world, events);
      writer.describe(run);
      AtomicFile.save(path.resolve(Path.of(run.scenarioFile()).getFileName()), scenarioText);
      return writer;
    } catch (IOException error) {
      throw new UncheckedIOException("could not create the run folder " + path, error);
    }
  }

  public RunFolder folder() {
    return folder;
  }

  /**
   * Replaces {@code run.json} atomically; needed since versions may become known only during the
   * run.
   */
  public void describe(RunDescription run) {
    try {
      byte[] json = EventCodec.run(run).getBytes(StandardCharsets.UTF_8);
      AtomicFile.writeWithoutFsync(folder.description(), json, null);
    } catch (IOException error) {
      throw new UncheckedIOException("could not write " + folder.description(), error);
    }
  }

  @Override
  public void record(Event event) {
    byte[] line = (EventCodec.line(event) + "\n").getBytes(StandardCharsets.UTF_8);
    synchronized (events) {
      try {
        events.write(line);
      } catch (IOException error) {
        throw new UncheckedIOException("could not write " + folder.events(), error);
      }
    }
  }

  @Override
  public long nowNs() {
    return world.monotonic().since(start).toNanos();
  }

  /** Ends the run and writes the checksums of its files. */
  @Override
  public void close() {
    try {
      events.close();
      Checksums.write(folder.path());
    } catch (IOException error) {
      throw new UncheckedIOException("could not finish the run folder " + folder.path(), error);
    }
  }
}
