package dev.ordeal.agent.postgres.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Does to the disk of {@code pg_wal} what a commit does: overwrites a block and flushes it. Unlike
 * a commit, this works on a standby and adds no WAL. Backups and {@code pg_ls_waldir()} skip the
 * file.
 */
public record WalDiskProbe(Path dataDirectory) {
  /** Blocks for as long as the disk does. */
  public void flush() throws IOException {
    var write = new FutureTask<>(this::write);
    // A virtual thread that hangs in a file operation would keep one of the agent's few carriers.
    Thread.ofPlatform().daemon().name("WAL disk probe").start(write);
    try {
      write.get();
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the disk");
    }
  }

  private int write() throws IOException {
    try (var file =
        FileChannel.open(dataDirectory.resolve("pg_wal/.ordeal-probe"), CREATE, WRITE)) {
      int written = file.write(ByteBuffer.wrap(new byte[] {'\n'}));
      file.force(false);
      return written;
    }
  }
}
