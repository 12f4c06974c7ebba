package dev.ordeal.agent.postgres.storage;

import dev.ordeal.agent.postgres.process.FileFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Reserves disk space to release when the disk is full. PostgreSQL then stops with PANIC at its
 * next checkpoint, including the one at shutdown, and cannot recover without a new WAL segment. The
 * released space allows both, so the last commits reach the next leader. On a compressing file
 * system it reserves nothing.
 *
 * @param file outside the data directory, so that no copy or rewind includes it
 * @param directory on the disk to reserve space for
 */
public record DiskReserve(Path file, DataDirectory directory) {
  /** Two WAL segments: one for recovery, one for checkpoints and clients meanwhile. */
  private static final long SIZE = 32L << 20;

  /** Small steps keep each call short. */
  private static final int STEP = 4 << 20;

  private static final int BLOCK = 64 << 10;
  private static final long AMPLE_SPACE = 10 * SIZE;

  public static DiskReserve beside(DataDirectory directory) {
    Path data = directory.path();
    return new DiskReserve(data.resolveSibling(data.getFileName() + ".reserve"), directory);
  }

  /** Grows the reserve by one step, up to its full size, while the disk has ample space. */
  public void grow() {
    try {
      if (size() < SIZE && hasAmpleSpace()) {
        append();
      }
    } catch (IOException e) {
      release();
    }
  }

  private long size() throws IOException {
    return Files.exists(file) ? Files.size(file) : 0;
  }

  /** The reserve only helps on the disk of the data. */
  private boolean hasAmpleSpace() throws IOException {
    Path parent = file.resolveSibling(".");
    return parent.toFile().getUsableSpace() > AMPLE_SPACE
        && Files.getAttribute(parent, "unix:dev")
            .equals(Files.getAttribute(directory.path(), "unix:dev"));
  }

  private void append() throws IOException {
    try (FileChannel end =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      ByteBuffer block = ByteBuffer.allocate(BLOCK);
      for (int written = 0; written < STEP; written += BLOCK) {
        end.write(block.rewind());
      }
    }
  }

  /** Releases the reserve if the disk is full. */
  public void releaseIfFull() {
    if (directory.isDiskFull()) {
      release();
    }
  }

  private void release() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw FileFailure.of("remove " + file, e);
    }
  }
}
