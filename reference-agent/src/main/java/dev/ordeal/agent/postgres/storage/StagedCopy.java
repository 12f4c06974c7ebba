package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.postgres.process.FileFailure;
import dev.ordeal.world.AtomicFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a data directory by a copy that is first completed in {@code DATA_DIR.ordeal-copy}.
 * Until then the old data stays in place, and it is never put back later: whichever directory the
 * server starts from has every commit that this node has confirmed.
 */
public final class StagedCopy {
  private static final Logger LOG = LoggerFactory.getLogger(StagedCopy.class);

  /** For the growth of the source, and for the WAL that it writes during the copy. */
  private static final double MARGIN = 1.25;

  /** As in Linux. */
  private static final int MOST_LINKS = 40;

  private final Path configured;

  /** Free bytes that an earlier copy has found too few. */
  private volatile long tooLittle;

  public StagedCopy(Path dataDirectory) {
    this.configured = dataDirectory;
  }

  /** Whether there is room, and renaming the directory moves all of the data. */
  public boolean isPossible() {
    removeLeftovers();
    try {
      if (!new LinkedFolders(data()).find().isEmpty()) {
        return false;
      }
      // Fails while leftovers remain.
      Files.createDirectory(staging(), FileTree.PRIVATE);
      // Fails across mounts, as the renaming would.
      Files.createLink(staging().resolve("probe"), data().resolve("PG_VERSION"));
      return data().toFile().getUsableSpace() > MARGIN * Math.max(tooLittle, size(data().toFile()));
    } catch (IOException e) {
      LOG.info("cannot create a copy beside {}: {}", configured, e.toString());
      return false;
    } finally {
      removeLeftovers();
    }
  }

  /** Uses {@link File}, which ignores files that the running server removes meanwhile. */
  private static long size(File file) {
    File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
    return children == null ? file.length() : Stream.of(children).mapToLong(StagedCopy::size).sum();
  }

  /**
   * Replaces the data of the stopped server.
   *
   * @param copy fills an empty directory, and flushes it to disk
   */
  public void replaceBy(Consumer<Path> copy) {
    try {
      Path fresh = Files.createDirectories(staging().resolve("new"), FileTree.PRIVATE);
      long free = fresh.toFile().getUsableSpace();
      try {
        copy.accept(fresh);
      } catch (PortFailure e) {
        if (e.getMessage().contains("No space left")) {
          tooLittle = free;
        }
        // Also empties the folders of tablespaces that only the source has.
        new DataDirectory(fresh).empty();
        throw e;
      }
      Files.move(data(), staging().resolve("old"), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw FileFailure.of("replace " + configured + " by a new copy", e);
    } finally {
      removeLeftovers();
    }
  }

  /** Moves the copy into place if the old data has made way for it; a crash may come in between. */
  public void finishExchange() {
    try {
      Path fresh = staging().resolve("new");
      if (Files.exists(staging().resolve("old"))
          && Files.exists(fresh)
          && new DataDirectory(data()).state() == Server.DataDirectory.EMPTY) {
        Files.move(fresh, data(), StandardCopyOption.ATOMIC_MOVE);
        AtomicFile.fsync(data().resolveSibling("."));
      }
    } catch (IOException e) {
      throw FileFailure.of("move the new copy to " + configured, e);
    }
  }

  /** Deletes an incomplete copy, or the data that a complete one has replaced. */
  public void removeLeftovers() {
    finishExchange();
    try {
      // First, so that a partly deleted copy is never taken for a complete one.
      FileTree.delete(staging().resolve("old"));
      FileTree.delete(staging());
    } catch (IOException e) {
      LOG.warn(
          "could not remove what a copy has left beside {}: {}; remove it manually",
          configured,
          e.toString());
    }
  }

  /** Follows symbolic links, also while their target is missing. */
  private Path data() throws IOException {
    Path data = configured;
    for (int links = 0; links < MOST_LINKS && Files.isSymbolicLink(data); links++) {
      data = data.resolveSibling(Files.readSymbolicLink(data));
    }
    return data;
  }

  private Path staging() throws IOException {
    return data().resolveSibling(data().getFileName() + ".ordeal-copy");
  }
}
