package dev.ordeal.pages.run;

import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.RunLogs;
import dev.ordeal.world.TextFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the lines of a run's logs, each with its time in the run. */
final class LogLines {
  /** The logs of Ordeal's own containers, which are not part of the environment under test. */
  static final List<String> OF_THE_HARNESS = List.of("ordeal-toxiproxy", "toxiproxy");

  private static final int LONGEST_LINE = 400;

  private LogLines() {}

  static List<Path> files(RunFolder folder) {
    if (!Files.isDirectory(folder.logs())) {
      return List.of();
    }
    return TextFiles.below(folder.logs(), ".log");
  }

  static void read(RunFolder folder, RunDescription run, Consumer<TimelineEntry> lines) {
    for (Path log : files(folder)) {
      String source = folder.logs().relativize(log).toString().replaceFirst("\\.log$", "");
      // Logs may contain any bytes; this reader replaces invalid UTF-8.
      try (var reader =
          new BufferedReader(
              new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
        read(reader, source, Instant.parse(run.startedAt()), lines);
      } catch (IOException error) {
        throw new UncheckedIOException("could not read " + log, error);
      }
    }
  }

  private static void read(
      BufferedReader log, String source, Instant start, Consumer<TimelineEntry> lines)
      throws IOException {
    double last = 0;
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      int space = line.indexOf(' ');
      Optional<Double> time =
          RunLogs.time(space < 0 ? line : line.substring(0, space), start).map(Stretch::seconds);
      last = time.orElse(last);
      String text = time.isEmpty() ? line : space < 0 ? "" : line.substring(space + 1);
      if (!text.isBlank()) {
        lines.accept(new TimelineEntry(last, source, true, shortened(text)));
      }
    }
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST_LINE
        ? text
        : text.substring(0, LONGEST_LINE)
            + "… (%d more characters)".formatted(text.length() - LONGEST_LINE);
  }
}
