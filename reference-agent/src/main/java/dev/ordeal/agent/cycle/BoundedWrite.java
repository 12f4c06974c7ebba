package dev.ordeal.agent.cycle;

import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Writes files for the cycle, which must not wait for a disk that hangs: it could neither renew the
 * lease nor hand over. A write that takes too long continues in its task, and no other begins until
 * it has ended. Only for the cycle's task.
 */
final class BoundedWrite {
  /** Half of the least {@code ttl}, after which a silent cycle ends the renewals. */
  private static final Duration LIMIT = Duration.ofSeconds(1);

  private final TaskGroup group;
  private final String what;
  private Optional<Task> last = Optional.empty();

  /**
   * @param what the files, for messages
   */
  BoundedWrite(TaskGroup group, String what) {
    this.group = group;
    this.what = what;
  }

  /**
   * @throws PortFailure that of {@code write}, or if it has not ended in time or has not begun
   */
  void run(Runnable write) {
    if (last.filter(task -> !task.isDone()).isPresent()) {
      throw stillWriting();
    }
    var failure = new AtomicReference<RuntimeException>();
    Task task =
        group.spawnDedicated(
            "write " + what,
            () -> {
              try {
                write.run();
              } catch (PortFailure e) {
                failure.set(e);
              }
            });
    last = Optional.of(task);
    if (!task.join(LIMIT)) {
      throw stillWriting();
    }
    RuntimeException failed = failure.get();
    if (failed != null) {
      throw failed;
    }
  }

  private PortFailure stillWriting() {
    return new PortFailure.Unavailable("still writing " + what + "; the disk may be slow");
  }
}
