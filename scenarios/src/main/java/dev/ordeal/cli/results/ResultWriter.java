package dev.ordeal.cli.results;

import dev.ordeal.trials.SkippedScenario;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes results into files that other programs read. */
public final class ResultWriter {
  private ResultWriter() {}

  /**
   * @throws UncheckedIOException when the file cannot be written
   */
  public static void writeJUnitXml(
      Path file,
      List<RunResult> results,
      List<SkippedScenario> skipped,
      Optional<ReviewResult> review) {
    write(file, JUnitXml.of(results, skipped, review));
  }

  /**
   * @throws UncheckedIOException when the file cannot be written
   */
  public static void writeMetrics(
      Path file, List<RunResult> results, Optional<ReviewResult> review) {
    write(file, OpenMetrics.of(results, review));
  }

  /**
   * Replaces the file at once, since a collector may read it at any time. A device such as {@code
   * /dev/stdout} is written to.
   */
  private static void write(Path file, String text) {
    try {

      Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
      AtomicFile.save(file, text);
    } catch (IOException error) {
      throw new UncheckedIOException("could not write " + file, error);
    }
  }
}
