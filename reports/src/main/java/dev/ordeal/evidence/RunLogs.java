package dev.ordeal.evidence;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** The logs of a run's members, read on demand. */
public interface RunLogs {
  /** For evidence that was never stored. */
  RunLogs NONE = (_, _) -> false;

  /** A line without the time at its beginning. */
  record Line(long atNs, String text) {}

  /**
   * Passes each line of a member's log to {@code lines}; false if the log is missing or unreadable.
   */
  boolean read(String member, Consumer<Line> lines);

  /** The logs in a run folder. A line without a time has that of the line before. */
  static RunLogs in(RunFolder folder, RunDescription run) {
    return (member, lines) -> {
      Path log = folder.logs().resolve(member + ".log");
      if (!folder.logs().equals(log.getParent()) || !Files.isRegularFile(log)) {
        return false;
      }
      // Unlike Files.newBufferedReader, this one takes bytes that are not UTF-8.
      try (var reader =
          new BufferedReader(
              new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
        Instant start = Instant.parse(run.startedAt());
        long atNs = 0;
        for (String line = reader.readLine(); line != null; line = reader.readLine()) {
          String word = line.split(" ", 2)[0];
          Optional<Long> time = time(word, start);
          atNs = time.orElse(atNs);
          lines.accept(
              new Line(atNs, time.isPresent() ? line.substring(word.length()).strip() : line));
        }
        return true;
      } catch (IOException | DateTimeException unreadable) {
        return false;
      }
    };
  }

  /**
   * The nanoseconds since {@code start} that the first word of a line stands for: an instant, as
   * container engines write it, or the seconds of a simulation.
   */
  static Optional<Long> time(String word, Instant start) {
    if (word.length() < 20 || word.charAt(10) != 'T') {
      return word.matches("\\d{1,9}\\.\\d{1,9}")
          ? Optional.of(Math.round(Double.parseDouble(word) * 1e9))
          : Optional.empty();
    }
    try {
      return Optional.of(Duration.between(start, Instant.parse(word)).toNanos());
    } catch (DateTimeException | ArithmeticException notATime) {
      return Optional.empty();
    }
  }
}
