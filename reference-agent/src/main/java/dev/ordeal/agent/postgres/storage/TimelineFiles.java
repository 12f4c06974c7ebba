package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.names.Lsn;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads what {@code pg_wal} has of each timeline. A file that cannot be read is an error, not a
 * missing file.
 *
 * @param folder {@code pg_wal}
 */
public record TimelineFiles(Path folder) {
  Path historyFile(int timeline) {
    return folder.resolve(String.format(Locale.ROOT, "%08X.history", timeline));
  }

  /** Where the ancestors of {@code timeline} ended; empty without a history file. */
  List<HistoryLine> history(int timeline) throws IOException {
    try {
      // The reason in a line may name a restore point, in any encoding.
      return TimelineFork.parse(
          Files.readString(historyFile(timeline), StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** Where {@code timeline} starts; empty without a history file. */
  public Optional<Lsn> startOf(int timeline) throws IOException {
    List<HistoryLine> before = history(timeline);
    return before.isEmpty() ? Optional.empty() : Optional.of(before.getLast().at());
  }

  /**
   * The newer timelines that recovery can find, oldest first: PostgreSQL stops at the first number
   * without a history file. Numbers that are only reserved are omitted.
   */
  List<Integer> after(int timeline) throws IOException {
    List<Integer> later = new ArrayList<>();
    for (int next = timeline + 1; !Files.notExists(historyFile(next)); next++) {
      if (!history(next).isEmpty()) {
        later.add(next);
      }
    }
    return later;
  }

  /** Of the timelines {@link #after} this one, those that start before {@code position}. */
  public List<Integer> startedBefore(int timeline, Lsn position) throws IOException {
    List<Integer> started = new ArrayList<>();
    for (int later : after(timeline)) {
      if (startOf(later).filter(start -> start.compareTo(position) < 0).isPresent()) {
        started.add(later);
      }
    }
    return started;
  }

  /** Whether there is a segment of one of {@code timelines}. */
  public boolean hasSegmentOf(List<Integer> timelines) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches(WalSegmentName.PATTERN))
          .anyMatch(name -> timelines.contains(WalSegmentName.timeline(name)));
    }
  }
}
