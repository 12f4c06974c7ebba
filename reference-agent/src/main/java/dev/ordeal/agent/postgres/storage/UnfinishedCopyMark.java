package dev.ordeal.agent.postgres.storage;

import static java.util.stream.Collectors.joining;

import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.world.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks a data directory while a copy or a rewind writes into it. A mark without a running copy or
 * rewind means that the files are inconsistent, which PostgreSQL may not detect: after a failed
 * pg_rewind "the data folder of the target is likely not in a state that can be recovered" (its
 * documentation), and the control file may still describe the old data.
 *
 * <p>The mark identifies the files that it is about, since an operator may replace them.
 *
 * @param mark outside the directory, since both tools remove files that their source does not have
 */
public record UnfinishedCopyMark(Path mark, Path data) {
  private static final Logger LOG = LoggerFactory.getLogger(UnfinishedCopyMark.class);
  private static final String EXTERNAL_FOLDER = "writes into ";
  private static final String CONTROL = "pg_control ";
  private static final String VERSION = "PG_VERSION ";
  private static final String MISSING = "missing";
  private static final String INTERRUPTED = "interrupted";

  /** Who has written the files in the directory. */
  enum Writer {
    /** The marked operation. */
    AGENT,
    /** Somebody else, after that operation had ended; or there is no mark. */
    OTHER,
    /** The files look complete, and could be from either. */
    UNKNOWN
  }

  static UnfinishedCopyMark beside(Path dataDirectory) {
    return new UnfinishedCopyMark(
        dataDirectory.resolveSibling(dataDirectory.getFileName() + ".unfinished"), dataDirectory);
  }

  private boolean isMarked() {
    return Files.exists(mark);
  }

  /** pg_basebackup and pg_rewind write the control file last, but before they flush the rest. */
  Writer writer() {
    if (!isMarked()) {
      return Writer.OTHER;
    }
    try {
      List<String> all = Files.readAllLines(mark);
      List<String> last = all.subList(all.lastIndexOf(INTERRUPTED) + 1, all.size());
      boolean sameControl = last.contains(control());
      boolean sameVersion = last.contains(version());
      boolean ended = all.contains(INTERRUPTED) && last.size() == 2;
      if (control().endsWith(MISSING)) {
        // A restore that is still running has not written the control file either.
        return ended && !sameVersion && !version().endsWith(MISSING) ? Writer.OTHER : Writer.AGENT;
      }
      if (sameControl && sameVersion) {
        return Writer.AGENT;
      }
      // A start of the inconsistent server also changes the control file.
      boolean replaced = last.contains(CONTROL + MISSING) || (!sameControl && !sameVersion);
      return ended && replaced ? Writer.OTHER : Writer.UNKNOWN;
    } catch (IOException e) {
      return Writer.UNKNOWN;
    }
  }

  private String control() throws IOException {
    Path file = data.resolve("global/pg_control");
    return CONTROL
        + (Files.notExists(file)
            ? MISSING
            : UUID.nameUUIDFromBytes(Files.readAllBytes(file)).toString());
  }

  /** Only a new copy recreates this file. */
  private String version() throws IOException {
    Path file = data.resolve("PG_VERSION");
    return VERSION
        + (Files.notExists(file)
            ? MISSING
            : Files.getAttribute(file, "unix:ino")
                + " "
                + Files.getAttribute(file, "creationTime"));
  }

  /** Differs once the server has run, or the files have been replaced. */
  String identity() throws IOException {
    return control() + "\n" + version() + "\n";
  }

  /** Records the files that a failed operation has left, if they are still marked. */
  public void interrupted() {
    try {
      if (isMarked()) {
        Files.writeString(
            mark,
            INTERRUPTED + "\n" + identity(),
            StandardOpenOption.APPEND,
            StandardOpenOption.SYNC);
      }
    } catch (IOException e) {
      LOG.warn("could not update {}: {}", mark, e.toString());
    }
  }

  /** Removes a mark whose files somebody has replaced. */
  public void endIfObsolete() {
    if (isMarked() && writer() == Writer.OTHER) {
      LOG.info("removing {}: the data directory has been restored since", mark);
      end();
    }
  }

  /**
   * Writes the mark synchronously, so that it survives a power loss; in place, so that it can be
   * rewritten after a copy has filled the disk.
   *
   * @param what the operation that starts to write
   */
  public void begin(String what) {
    begin(what, new TreeSet<>());
  }

  /**
   * As {@link #begin(String)}.
   *
   * @param externalFolders external folders that the operation writes into
   */
  void begin(String what, SortedSet<Path> externalFolders) {
    String folders =
        externalFolders.stream().map(each -> EXTERNAL_FOLDER + each + "\n").collect(joining());
    try {
      Files.createDirectories(Objects.requireNonNull(mark.toAbsolutePath().getParent()));
      Files.writeString(
          mark,
          what + "\n" + folders + identity(),
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.WRITE,
          StandardOpenOption.SYNC);
      AtomicFile.fsync(mark.resolveSibling("."));
    } catch (IOException e) {
      throw FileFailure.of("write " + mark + " before " + what, e);
    }
  }

  /** The external folders in the mark. */
  SortedSet<Path> externalFolders() throws IOException {
    SortedSet<Path> folders = new TreeSet<>();
    if (isMarked()) {
      for (String line : Files.readAllLines(mark)) {
        if (line.startsWith(EXTERNAL_FOLDER)) {
          folders.add(Path.of(line.substring(EXTERNAL_FOLDER.length())));
        }
      }
    }
    return folders;
  }

  /** Removes the mark: the data is consistent again, or nothing was written. */
  public void end() {
    try {
      if (Files.deleteIfExists(mark)) {
        // A mark that returned after a power loss would condemn commits confirmed since.
        AtomicFile.fsync(mark.resolveSibling("."));
      }
    } catch (IOException e) {
      throw FileFailure.of("remove " + mark, e);
    }
  }
}
