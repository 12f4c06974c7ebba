package dev.ordeal.agent.postgres.storage;

import static java.util.stream.Collectors.joining;

import dev.ordeal.agent.postgres.process.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Marks a data directory while a copy or a rewind writes into it. A mark without a running copy or
 * rewind means that the files are inconsistent, which PostgreSQL may not detect: after a failed
 * pg_rewind "the data folder of the target is likely not in a state that can be recovered" (its
 * documentation), and the control file may still describe the old data.
 *
 * @param mark outside the directory, since both tools remove files that their source does not have
 */
public record UnfinishedCopyMark(Path mark) {
  private static final String EXTERNAL_FOLDER = "writes into ";

  static UnfinishedCopyMark beside(Path dataDirectory) {
    return new UnfinishedCopyMark(
        dataDirectory.resolveSibling(dataDirectory.getFileName() + ".unfinished"));
  }

  boolean isMarked() {
    return Files.exists(mark);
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
      Files.writeString(
          mark,
          what + "\n" + folders,
          StandardOpenOption.CREATE,
          StandardOpenOption.TRUNCATE_EXISTING,
          StandardOpenOption.WRITE,
          StandardOpenOption.SYNC);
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
      Files.deleteIfExists(mark);
    } catch (IOException e) {
      throw FileFailure.of("remove " + mark, e);
    }
  }
}
