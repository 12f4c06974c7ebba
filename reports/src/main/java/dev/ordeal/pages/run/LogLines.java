package dev.ordeal.pages.run;

import dev.ordeal.evidence.RunDescription;
import dev.ordeal.evidence.RunFolder;
import dev.ordeal.evidence.RunLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The lines of the logs, each at its time in the run. If they are too many for a page, those
 * closest to the turning points of the run are kept, and those of Toxiproxy last.
 *
 * @param omitted how many lines were omitted
 */
record LogLines(List<TimelineEntry> lines, int omitted) {
  /** The logs of Ordeal's own containers, which are not part of the environment under test. */
  static final List<String> OF_THE_HARNESS = List.of("ordeal-toxiproxy", "toxiproxy");

  private static final int MOST_CHARACTERS = 700_000;

  /** What a line takes up in the page beside its text. */
  private static final int OVERHEAD = 40;

  private static final int LONGEST_LINE = 400;

  LogLines {
    lines = List.copyOf(lines);
  }

  /**
   * Reads all logs of a run.
   *
   * @param turningPoints in seconds since the start of the run
   */
  static LogLines of(RunFolder folder, RunDescription run, List<Double> turningPoints) {
    if (!Files.isDirectory(folder.logs())) {
      return new LogLines(List.of(), 0);
    }
    List<TimelineEntry> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder.logs())) {
      for (Path log : files.filter(file -> file.toString().endsWith(".log")).sorted().toList()) {
        read(folder.logs(), log, Instant.parse(run.startedAt()), all);
      }
    } catch (IOException error) {
      throw new UncheckedIOException("cannot read " + folder.logs(), error);
    }
    return closest(all, turningPoints.stream().mapToDouble(at -> at).sorted().toArray());
  }

  private static void read(Path logs, Path log, Instant start, List<TimelineEntry> all)
      throws IOException {
    String source = logs.relativize(log).toString().replaceFirst("\\.log$", "");
    // Logs may contain any bytes; invalid UTF-8 is replaced.
    String content = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    double last = 0;
    for (String line : content.lines().toList()) {
      int space = line.indexOf(' ');
      Optional<Double> time =
          RunLogs.time(space < 0 ? line : line.substring(0, space), start).map(Stretch::seconds);
      last = time.orElse(last);
      String text = time.isEmpty() ? line : space < 0 ? "" : line.substring(space + 1);
      if (!text.isBlank()) {
        all.add(new TimelineEntry(last, source, true, shortened(text)));
      }
    }
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST_LINE ? text : text.substring(0, LONGEST_LINE) + "…";
  }

  private static LogLines closest(List<TimelineEntry> all, double[] turningPoints) {
    List<TimelineEntry> byDistance = new ArrayList<>(all);
    byDistance.sort(
        Comparator.comparing((TimelineEntry line) -> OF_THE_HARNESS.contains(line.source()))
            .thenComparingDouble(line -> distance(line.at(), turningPoints)));
    int kept = 0;
    int characters = 0;
    for (TimelineEntry line : byDistance) {
      characters += line.text().length() + OVERHEAD;
      if (characters > MOST_CHARACTERS) {
        break;
      }
      kept++;
    }
    return new LogLines(byDistance.subList(0, kept), all.size() - kept);
  }

  private static double distance(double at, double[] sorted) {
    if (sorted.length == 0) {
      return at;
    }
    int found = Arrays.binarySearch(sorted, at);
    int next = found >= 0 ? found : -found - 1;
    double after = next < sorted.length ? sorted[next] - at : Double.MAX_VALUE;
    double before = next > 0 ? at - sorted[next - 1] : Double.MAX_VALUE;
    return Math.min(after, before);
  }
}
