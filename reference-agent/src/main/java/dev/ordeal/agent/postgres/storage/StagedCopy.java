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

  /** Names in the staging folder for the replaced data, until it is deleted or set aside. */
  private static final String OLD = "old";

  private static final String KEPT = "kept";

  private final Path configured;

  /** Free bytes that an earlier copy has found too few. */
  private volatile long tooLittle;

  public StagedCopy(Path dataDirectory) {
    this.configured = dataDirectory;
  }

  /**
   * Whether {@link #fill} is possible. Tries the same renaming with an empty folder, which fails if
   * the data directory is a mount point or its parent is not writable.
   */
  public boolean canMoveIn() {
    try {
      if (!new DataDirectory(configured).externalFolders().isEmpty()) {
        return false;
      }
      Path probe = Files.createDirectories(staging().resolve("probe"), FileTree.PRIVATE);
      Files.move(probe, data(), StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (IOException e) {
      LOG.info("cannot create a copy beside {}: {}", configured, e.toString());
      return false;
    } finally {
      removeLeftovers();
    }
  }

  /**
   * Whether {@link #replaceBy} is possible.
   *
   * @param keepOld whether the old data stays for good; there must be room for yet another copy
   *     then, so that kept directories never fill the disk
   */
  public boolean isPossible(boolean keepOld) {
    removeLeftovers();
    try {
      if (!new LinkedFolders(data()).find().isEmpty()) {
        return false;
      }
      // Fails while leftovers remain.
      Files.createDirectory(staging(), FileTree.PRIVATE);
      // Fails across mounts, as the renaming would.
      Files.createLink(staging().resolve("probe"), data().resolve("PG_VERSION"));
      long size = Math.max(tooLittle, size(data().toFile()));
      return data().toFile().getUsableSpace() > MARGIN * size * (keepOld ? 2 : 1);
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
   * Fills the empty data directory, unless somebody else has begun to do so meanwhile.
   *
   * @param copy fills an empty directory, and flushes it to disk
   */
  public void fill(Consumer<Path> copy) {
    try {
      Path fresh = complete(copy);
      try {
        // Fails if the target is not empty.
        Files.move(fresh, data(), StandardCopyOption.ATOMIC_MOVE);
      } catch (IOException e) {
        new DataDirectory(fresh).empty();
        throw e;
      }
      AtomicFile.fsync(data().resolveSibling("."));
    } catch (IOException e) {
      throw FileFailure.of("move the new copy to " + configured, e);
    } finally {
      removeLeftovers();
    }
  }

  /**
   * Replaces the data of the stopped server, unless somebody else has changed it meanwhile.
   *
   * @param copy as in {@link #fill}
   * @param keepOld whether the old data is set aside
   */
  public void replaceBy(Consumer<Path> copy, boolean keepOld) {
    try {
      String before = UnfinishedCopyMark.beside(data()).identity();
      Path fresh = complete(copy);
      if (!UnfinishedCopyMark.beside(data()).identity().equals(before)) {
        new DataDirectory(fresh).empty();
        throw new PortFailure.Refused(
            "discarded the new copy: " + configured + " was changed in the meantime");
      }
      Files.move(data(), staging().resolve(keepOld ? KEPT : OLD), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw FileFailure.of("replace " + configured + " by a new copy", e);
    } finally {
      removeLeftovers();
    }
  }

  private Path complete(Consumer<Path> copy) throws IOException {
    Path fresh = Files.createDirectories(staging().resolve("new"), FileTree.PRIVATE);
    long free = fresh.toFile().getUsableSpace();
    try {
      copy.accept(fresh);
      return fresh;
    } catch (PortFailure e) {
      if (e.getMessage().contains("No space left")) {
        tooLittle = free;
      }
      // Also deletes the tablespaces that only the source has.
      new DataDirectory(fresh).empty();
      throw e;
    }
  }

  /** Moves the copy into place if the old data has made way for it; a crash may come in between. */
  public void finishExchange() {
    try {
      Path fresh = staging().resolve("new");
      if ((Files.exists(staging().resolve(OLD)) || Files.exists(staging().resolve(KEPT)))
          && Files.exists(fresh)
          && new DataDirectory(data()).state() == Server.DataDirectory.EMPTY) {
        Files.move(fresh, data(), StandardCopyOption.ATOMIC_MOVE);
        AtomicFile.fsync(data().resolveSibling("."));
      }
    } catch (IOException e) {
      throw FileFailure.of("move the new copy to " + configured, e);
    }
  }

  /**
   * Deletes an incomplete copy, and deletes or sets aside the data that a complete one has
   * replaced.
   */
  public void removeLeftovers() {
    finishExchange();
    try {
      // First, so that a partly deleted copy is never taken for a complete one.
      FileTree.delete(staging().resolve(OLD));
      if (Files.exists(staging().resolve(KEPT))) {
        Path kept = Files.move(staging().resolve(KEPT), new DataDirectory(data()).nextKept());
        LOG.warn("moved the former data to {}, which you can delete if you do not need it", kept);
      }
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
