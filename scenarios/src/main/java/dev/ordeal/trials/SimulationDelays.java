package dev.ordeal.trials;

import dev.ordeal.simulation.delays.DelaysFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The delays of the components of a simulated environment.
 *
 * @param file the file they were read from; empty for the shipped delays
 */
public record SimulationDelays(Optional<Path> file, DelaysFile delays) {
  /** The command line option for such a file. */
  public static final String OPTION = "--delays";

  /** The shipped delays. */
  public static SimulationDelays shipped() {
    return new SimulationDelays(Optional.empty(), DelaysFile.shipped());
  }

  /**
   * Delays from a file written by {@code calibrate}.
   *
   * @throws IllegalArgumentException if the file cannot be read or is invalid
   */
  public static SimulationDelays of(Path file) {
    try {
      return new SimulationDelays(Optional.of(file), DelaysFile.parse(Files.readString(file)));
    } catch (IOException e) {
      throw new IllegalArgumentException("could not read the file", e);
    }
  }
}
