package dev.ordeal.agent.postgres.storage;

import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and changes the timeline history files in {@code pg_wal}, removes partial segments, and
 * finds the end of the WAL.
 *
 * @param folder {@code pg_wal}
 */
public record LocalWalFolder(Path folder) implements WalFolder {
  private static final String NOTE = ".ordeal-written";
  private static final String READY = ".ready";
  private static final String DONE = ".done";

  Path historyFile(int timeline) {
    return folder.resolve(String.format(Locale.ROOT, "%08X.history", timeline));
  }

  private Path status(int timeline, String suffix) {
    return folder.resolve("archive_status").resolve(historyFile(timeline).getFileName() + suffix);
  }

  @Override
  public SortedSet<Integer> histories() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches(WalSegmentName.HISTORY_PATTERN))
          .map(WalSegmentName::timeline)
          .collect(Collectors.toCollection(TreeSet::new));
    } catch (NoSuchFileException e) {
      return new TreeSet<>();
    }
  }

  @Override
  public boolean hasHistory(int timeline) {
    return !Files.notExists(historyFile(timeline));
  }

  @Override
  public Optional<String> history(int timeline) throws IOException {
    Path file = historyFile(timeline);
    try {
      // The reason in a line may name a restore point, in any encoding.
      return Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  @Override
  public void writeHistory(int timeline, String text) throws IOException {
    AtomicFile.writeWithoutFsync(
        historyFile(timeline), text.getBytes(StandardCharsets.ISO_8859_1), null);
  }

  @Override
  public void deleteHistory(int timeline) throws IOException {
    Files.deleteIfExists(status(timeline, READY));
    Files.deleteIfExists(status(timeline, DONE));
    Files.deleteIfExists(historyFile(timeline));
  }

  @Override
  public void queueHistory(int timeline) throws IOException {
    Files.deleteIfExists(status(timeline, DONE));
    Files.write(status(timeline, READY), new byte[0]);
  }

  @Override
  public boolean isHistoryQueued(int timeline) {
    return !Files.notExists(status(timeline, READY));
  }

  @Override
  public void dequeueHistory(int timeline) throws IOException {
    if (Files.deleteIfExists(status(timeline, READY))) {
      Files.write(status(timeline, DONE), new byte[0]);
    }
  }

  @Override
  public Optional<String> note() throws IOException {
    Path file = folder.resolve(NOTE);
    return Files.notExists(file) || Files.exists(folder.resolveSibling("backup_label"))
        ? Optional.empty()
        : Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
  }

  @Override
  public void writeNote(String text) throws IOException {
    AtomicFile.writeWithoutFsync(folder.resolve(NOTE), text.getBytes(StandardCharsets.UTF_8), null);
  }

  @Override
  public void deleteNote() throws IOException {
    if (Files.exists(folder.resolve(NOTE))) {
      Files.delete(folder.resolve(NOTE));
    }
  }

  @Override
  public boolean hasSegmentOf(List<Integer> timelines) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches(WalSegmentName.PATTERN))
          .anyMatch(name -> timelines.contains(WalSegmentName.timeline(name)));
    }
  }

  @Override
  public boolean hasFragments() {
    return !new PartialSegments(folder).find().isEmpty();
  }

  @Override
  public List<String> removeFragments() {
    return new PartialSegments(folder).remove();
  }

  @Override
  public Search newSearch() {
    return new WalEnd(folder)::find;
  }
}
