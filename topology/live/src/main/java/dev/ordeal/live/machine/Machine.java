package dev.ordeal.live.machine;

import dev.ordeal.names.NodeName;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** The host of a member, wherever it runs. */
public interface Machine {
  NodeName name();

  /** Runs a program, without a shell, and waits at most {@code limit} for its end. */
  ExecAnswer exec(String user, Duration limit, String... command);

  /** Writes a file, whether the machine runs or not. */
  void write(String path, String text);

  /** Writes what its services have logged since {@code since} into {@code file}. */
  void saveLog(Instant since, Path file);

  /** {@code running}, {@code paused}, {@code exited}; {@code gone} when it does not exist. */
  String status();

  /** When it was last started; a restart changes this text. */
  String startedAt();

  /** Starts it again; does nothing when it runs, resumes it when it is paused. */
  void start();

  /** Shuts it down cleanly, and kills it after {@code limit}. */
  void stop(Duration limit);

  /** Ends all its processes at once; does nothing when it is not running. */
  void kill();

  /**
   * Ends all its work at once, like {@link #kill}. The processes may be removed later, if that
   * takes CPU time from other machines.
   */
  default void powerOff() {
    kill();
  }

  /** Discards what it has not synced, ahead of {@link #kill}; false if its disk cannot do that. */
  default boolean dropUnsyncedWrites() {
    return false;
  }

  /** Freezes all its processes. */
  void pause();

  /** Ends {@link #pause}. Idempotent. */
  void resume();
}
