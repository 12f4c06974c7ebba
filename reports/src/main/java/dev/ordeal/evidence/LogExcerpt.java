package dev.ordeal.evidence;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Extracts the part of a component's log around an observation, short enough for build output,
 * since builds may not keep files.
 *
 * <p>Log lines must begin with an ISO 8601 instant and a space, as the container engine writes
 * them; others are skipped.
 */
public final class LogExcerpt {
  static final int FIRST_LINES = 40;
  static final int LAST_LINES = 20;
  private static final int WIDTH = 200;

  /** The cause is logged before its effect is observed. */
  private static final Duration BEFORE = Duration.ofSeconds(3);

  private static final Duration AFTER = Duration.ofSeconds(2);

  private LogExcerpt() {}

  /**
   * The log lines of {@code component} from shortly before {@code fromNs} to shortly after {@code
   * toNs}, both in nanoseconds since the start of the run. Of lines that differ only in digits, the
   * first and the last are kept; of what remains, at most {@link #FIRST_LINES} and {@link
   * #LAST_LINES}.
   *
   * @return no line if there is no such log, or it has no line of that time
   * @throws UncheckedIOException when the log cannot be read
   */
  public static List<String> of(
      RunFolder folder, RunDescription run, String component, long fromNs, long toNs) {
    Path log = folder.logs().resolve(component + ".log");
    if (!Files.isRegularFile(log)) {
      return List.of();
    }
    Instant start = Instant.parse(run.startedAt());
    Instant from = start.plusNanos(fromNs).minus(BEFORE);
    Instant to = start.plusNanos(toNs).plus(AFTER);
    // Logs may contain any bytes; invalid UTF-8 is replaced.
    try (var text =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
      return shortened(
          text.lines()
              .filter(line -> instant(line).filter(at -> isWithin(at, from, to)).isPresent())
              .map(LogExcerpt::message)
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException("could not read " + log, e);
    }
  }

  private static boolean isWithin(Instant at, Instant from, Instant to) {
    return !at.isBefore(from) && !at.isAfter(to);
  }

  private static Optional<Instant> instant(String line) {
    int end = line.indexOf(' ');
    try {
      return end < 0 ? Optional.empty() : Optional.of(Instant.parse(line.substring(0, end)));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }

  /** The line without the engine's instant, since components log their own. */
  private static String message(String line) {
    String message = line.substring(line.indexOf(' ') + 1);
    return message.length() <= WIDTH ? message : message.substring(0, WIDTH) + "…";
  }

  private static List<String> shortened(List<String> lines) {
    Map<String, List<Integer>> indexesByShape = new HashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      indexesByShape.computeIfAbsent(shape(lines.get(i)), _ -> new ArrayList<>()).add(i);
    }
    List<String> kept = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      List<Integer> indexes = indexesByShape.getOrDefault(shape(lines.get(i)), List.of());
      if (i == indexes.getFirst() || i == indexes.getLast()) {
        kept.add(lines.get(i));
      }
      if (i == indexes.getFirst() && indexes.size() > 2) {
        kept.add("  (%d similar lines omitted)".formatted(indexes.size() - 2));
      }
    }
    int omitted = kept.size() - FIRST_LINES - LAST_LINES;
    if (omitted > 1) {
      kept.subList(FIRST_LINES, FIRST_LINES + omitted).clear();
      kept.add(FIRST_LINES, "  (" + omitted + " lines omitted)");
    }
    return List.copyOf(kept);
  }

  private static String shape(String line) {
    return line.replaceAll("\\d+", "0");
  }
}
