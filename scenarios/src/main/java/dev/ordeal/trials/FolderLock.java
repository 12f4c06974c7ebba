package dev.ordeal.trials;

import dev.ordeal.evidence.UnreadableEvidence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Keeps other processes out of a folder that a later call continues. It ends with its process. */
public final class FolderLock implements AutoCloseable {
  /**
   * A file that nothing else opens: a process loses its POSIX lock on a file as soon as it closes
   * any descriptor of that file.
   */
  private static final String FILE = "ordeal.lock";

  private final Path folder;
  private final FileChannel channel;

  private FolderLock(Path folder, FileChannel channel) {
    this.folder = folder;
    this.channel = channel;
  }

  /**
   * Creates the folder if it is missing, and locks it.
   *
   * @param option the option by which the user can choose another folder
   * @throws UnreadableEvidence when it is locked already
   */
  public static FolderLock of(Path folder, String option) {
    try {
      Files.createDirectories(folder);
      var channel =
          FileChannel.open(
              folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (acquire(channel)) {
        return new FolderLock(folder, channel);
      }
      channel.close();
    } catch (IOException error) {
      throw new UncheckedIOException("could not lock " + folder, error);
    }
    throw new UnreadableEvidence(
        folder
            + ":1:1: another process is running trials in this folder; wait for it, or use another "
            + option);
  }

  private static boolean acquire(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException heldInThisProcess) {
      return false;
    }
  }

  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException error) {
      throw new UncheckedIOException("could not unlock " + folder, error);
    }
  }
}
