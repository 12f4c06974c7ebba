package dev.ordeal.sensors;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Passes events on in order, without making the caller wait. A run's recorder and its listeners
 * take locks that thousands of clients also wait for, at times for seconds. A killed process loses
 * the events that are still queued.
 */
final class QueuedRecorder implements Recorder {
  private static final Duration DRAIN_LIMIT = Duration.ofSeconds(30);

  private final Recorder next;

  /** An empty element ends the queue. */
  private final Mailbox<Optional<Event>> queue;

  private volatile @Nullable Task forwarding;
  private volatile @Nullable RuntimeException failure;

  QueuedRecorder(World world, Recorder next) {
    this.next = next;
    this.queue = world.mailbox();
  }

  /** Before this call, events are passed on directly. */
  void start(TaskGroup group) {
    forwarding = group.spawnDedicated("recorder", this::forward);
  }

  private void forward() {
    while (true) {
      Optional<Optional<Event>> element = queue.take(Duration.ofMinutes(1));
      if (element.isPresent()) {
        if (element.get().isEmpty()) {
          return;
        }
        pass(element.get().get());
      }
    }
  }

  /** Continues after a failure, because later samples may show a split brain. */
  private void pass(Event event) {
    try {
      next.record(event);
    } catch (RuntimeException error) {
      failure = error;
    }
  }

  @Override
  public void record(Event event) {
    if (forwarding == null) {
      next.record(event);
    } else {
      queue.put(Optional.of(event));
    }
  }

  @Override
  public long nowNs() {
    return next.nowNs();
  }

  /** Ends the queue and waits for the events in it; throws unless all of them were recorded. */
  void drain() {
    Task task = forwarding;
    if (task != null) {
      queue.put(Optional.empty());
      if (!task.join(DRAIN_LIMIT)) {
        throw new IllegalStateException(
            "could not record the last samples within " + DRAIN_LIMIT.toSeconds() + " s");
      }
    }
    if (failure != null) {
      throw new IllegalStateException("could not record a sample: " + failure, failure);
    }
  }
}
