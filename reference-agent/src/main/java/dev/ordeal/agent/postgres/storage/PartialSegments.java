package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.postgres.process.FileFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds incomplete WAL segments after a timeline switch. A standby that follows a new timeline
 * fetches its first segment from the beginning, although the previous timeline's segment has the
 * same bytes up to the fork. PostgreSQL reads the newest timeline's segment first, so until the
 * fork is received it misses those bytes, stops with PANIC on promotion and refuses to start again
 * ({@code XLogFileReadAnyTLI} in {@code xlogrecovery.c}).
 *
 * @param walDirectory the folder {@code pg_wal}
 */
public record PartialSegments(Path walDirectory) {
  /** Size of a WAL page; a received page is never all zeros. */
  private static final int PAGE = 8192;

  /** Incomplete segments whose bytes are all in another segment, so that they can be removed. */
  public List<Path> find() {
    List<Path> partial = new ArrayList<>();
    var folder = new LocalWalFolder(walDirectory);
    try {
      for (int timeline : folder.histories()) {
        firstIncomplete(timeline, new TimelineFiles(folder).history(timeline))
            .ifPresent(partial::add);
      }
    } catch (IOException e) {
      throw FileFailure.of("read " + walDirectory, e);
    }
    return partial;
  }

  /** Removes the segments and returns their names; the server must not be receiving WAL. */
  public List<String> remove() {
    List<Path> partial = find();
    for (Path fragment : partial) {
      try {
        Files.delete(fragment);
      } catch (IOException e) {
        throw FileFailure.of("remove " + fragment, e);
      }
    }
    return partial.stream().map(each -> String.valueOf(each.getFileName())).toList();
  }

  /** The first segment of {@code timeline} if it ends before the fork. */
  private Optional<Path> firstIncomplete(int timeline, List<HistoryLine> lines) throws IOException {
    if (lines.isEmpty()) {
      return Optional.empty();
    }
    HistoryLine fork = lines.getLast();
    long size = segmentSize();
    long end = size == 0 ? 0 : fork.at().bytes() % size;
    if (end == 0) {
      return Optional.empty();
    }
    Path segment = walDirectory.resolve(WalSegmentName.of(timeline, fork.at(), size));
    Path previous = walDirectory.resolve(WalSegmentName.of(fork.timeline(), fork.at(), size));
    return Files.exists(segment) && Files.exists(previous) && isIncomplete(segment, previous, end)
        ? Optional.of(segment)
        : Optional.empty();
  }

  /** Whether {@code segment} ends in zeros before {@code end} where {@code previous} has more. */
  private static boolean isIncomplete(Path segment, Path previous, long end) throws IOException {
    ByteBuffer segmentPage = page(segment, end);
    ByteBuffer previousPage = page(previous, end);
    int same = segmentPage.mismatch(previousPage);
    if (same < 0) {
      return false;
    }
    for (int i = same; i < segmentPage.limit(); i++) {
      if (segmentPage.get(i) != 0) {
        return false;
      }
    }
    return true;
  }

  /** The last bytes before {@code end}, at most one page. */
  private static ByteBuffer page(Path file, long end) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(PAGE, end));
    try (FileChannel channel = FileChannel.open(file)) {
      long at = end - bytes.capacity();
      while (bytes.hasRemaining()) {
        int read = channel.read(bytes, at + bytes.position());
        if (read < 0) {
          throw new IOException(file + " is shorter than a segment");
        }
      }
    }
    return bytes.flip();
  }

  /** Segment size of the cluster; 0 without segments. */
  private long segmentSize() throws IOException {
    try (Stream<Path> files = Files.list(walDirectory)) {
      Optional<Path> any =
          files
              .filter(file -> String.valueOf(file.getFileName()).matches(WalSegmentName.PATTERN))
              .findAny();
      return any.isPresent() ? Files.size(any.get()) : 0;
    }
  }
}
