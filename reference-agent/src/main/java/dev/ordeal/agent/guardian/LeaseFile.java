package dev.ordeal.agent.guardian;

import dev.ordeal.agent.processes.ServerIdentity;
import dev.ordeal.agent.processes.ServerIdentity.Inode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Numbers that agent and guardian share through a memory-mapped file, so that neither waits for the
 * other or for a disk. Two are times of the monotonic clock, which all processes on the machine
 * share. That clock stops while the machine is suspended, so two more are the {@link SuspendedTime}
 * when the deadline was written. The others identify the server, and mark it as a standby.
 */
final class LeaseFile implements AutoCloseable {
  private static final int SIZE = 72;
  private static final int DEADLINE = 0;
  private static final int LAST_CHECK = 8;
  private static final int SUSPENDED = 16;
  private static final int PID = 24;
  private static final int STARTED = 32;
  private static final int DEVICE = 40;
  private static final int INODE = 48;
  private static final int WALL_CLOCK = 56;
  private static final int STANDBY = 64;

  /** So large that a guardian of an earlier version finds no suspension since. */
  private static final long UNKNOWN = Long.MAX_VALUE / 2;

  private final FileChannel channel;
  private final MappedByteBuffer memory;
  private @Nullable FileLock lock;

  private LeaseFile(FileChannel channel, MappedByteBuffer memory) {
    this.channel = channel;
    this.memory = memory;
  }

  static LeaseFile open(Path path) {
    try {
      Files.createDirectories(path.toAbsolutePath().getParent());
      // The file of an earlier version, which its guardian may still read, is shorter and is
      // extended.
      FileChannel channel =
          FileChannel.open(
              path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
      return new LeaseFile(channel, channel.map(FileChannel.MapMode.READ_WRITE, 0, SIZE));
    } catch (IOException e) {
      throw new UncheckedIOException("could not open the guardian's lease file " + path, e);
    }
  }

  /**
   * Remaining time in which the server may accept writes; empty without a deadline.
   *
   * @param now time of the monotonic clock
   */
  Optional<Long> remaining(long now, SuspendedTime suspended) {
    long value = read(DEADLINE);
    var then =
        new SuspendedTime(
            Optional.of(read(SUSPENDED)).filter(nanos -> nanos != UNKNOWN), read(WALL_CLOCK));
    return value == 0 ? Optional.empty() : Optional.of(value - now - suspended.since(then));
  }

  boolean hasDeadline() {
    return read(DEADLINE) != 0;
  }

  void guardUntil(long nanos, SuspendedTime suspended) {
    write(SUSPENDED, suspended.byUptime().orElse(UNKNOWN));
    write(WALL_CLOCK, suspended.byWallClock());
    write(DEADLINE, nanos == 0 ? 1 : nanos);
    write(STANDBY, 0);
  }

  void release() {
    write(STANDBY, 0);
    write(DEADLINE, 0);
  }

  /** Applies to the recorded server only, until the next deadline or release. */
  void forbidPromotion() {
    write(STANDBY, read(PID));
  }

  /** The recorded server, if it must stay a standby. */
  Optional<ServerIdentity> standby() {
    return server().filter(known -> known.pid() == read(STANDBY) && !hasDeadline());
  }

  void recordServer(Optional<ServerIdentity> server) {
    write(PID, 0);
    server.ifPresent(known -> {
      write(STARTED, known.started());
      write(DEVICE, known.directory().map(Inode::device).orElse(0L));
      write(INODE, known.directory().map(Inode::number).orElse(0L));
      write(PID, known.pid());
    });
  }

  /** Empty if no server runs, while the record changes, and with an agent of an earlier version. */
  Optional<ServerIdentity> server() {
    long pid = read(PID);
    Optional<Inode> directory =
        Optional.of(new Inode(read(DEVICE), read(INODE))).filter(inode -> inode.number() != 0);
    return Optional.of(new ServerIdentity(pid, read(STARTED), directory))
        .filter(_ -> pid != 0 && pid == read(PID));
  }

  /** Time of the guardian's last check; 0 if there was none. */
  long lastCheck() {
    return read(LAST_CHECK);
  }

  void recordCheck(long nanos) {
    write(LAST_CHECK, nanos);
  }

  /** Makes this process the only guardian; false if there is another one. */
  boolean claim() {
    try {
      lock = channel.tryLock(0, 1, false);
      return lock != null;
    } catch (IOException | OverlappingFileLockException e) {
      return false;
    }
  }

  // The file lock does not order memory accesses between processes; an aligned long is written
  // atomically.
  private long read(int at) {
    VarHandle.fullFence();
    return memory.getLong(at);
  }

  private void write(int at, long value) {
    memory.putLong(at, value);
    VarHandle.fullFence();
  }

  @Override
  public void close() {
    try {
      if (lock != null) {
        lock.release();
      }
      channel.close();
    } catch (IOException e) {
      // The process is about to end.
    }
  }
}
