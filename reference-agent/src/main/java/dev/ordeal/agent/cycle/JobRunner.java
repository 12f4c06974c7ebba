package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Progress;
import dev.ordeal.world.Mailbox;
import dev.ordeal.world.Moment;
import dev.ordeal.world.Task;
import dev.ordeal.world.TaskGroup;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Runs long work as jobs, one at a time, each in a dedicated task: one that waits for a disk must
 * not keep a thread that the cycle and the lease keeper need.
 */
final class JobRunner {
  private static final Duration BEFORE_ANOTHER = Duration.ofMillis(500);
  private static final Duration LAST_PROGRAM = Duration.ofSeconds(11);
  private static final Duration POLL = Duration.ofMillis(10);

  private final World world;
  private final TaskGroup group;
  private final Mailbox<WakeReason> wakes;
  private final AgentMessages log;
  private volatile Optional<RunningJob> current = Optional.empty();
  private volatile Ended ended = new Ended(0, Optional.empty());
  private volatile boolean closed;
  private final List<Task> tasks = new ArrayList<>();
  private final List<Cancellation> unfinished = new CopyOnWriteArrayList<>();
  private long begun;

  JobRunner(World world, TaskGroup group, Mailbox<WakeReason> wakes, AgentMessages log) {
    this.world = world;
    this.log = log;
    this.group = group;
    this.wakes = wakes;
  }

  Optional<Job> current() {
    return current.map(each -> each.job);
  }

  /** A sample of the work of the running job's programs; empty if none runs. */
  Optional<Progress> programProgress() {
    return current.flatMap(each -> each.cancellation.progress());
  }

  /** A running job, as seen by its own work. */
  final class RunningJob {
    private final List<Task> replaced;
    private final Cancellation cancellation = new Cancellation();
    private volatile Job job;
    private volatile boolean pauseSkipped;

    private RunningJob(Job job, List<Task> replaced) {
      this.job = job;
      this.replaced = List.copyOf(replaced);
    }

    /** Whether the work of all earlier jobs has ended; waits for each up to {@code limit}. */
    boolean awaitReplaced(Duration limit) {
      return replaced.stream().allMatch(task -> task.join(limit));
    }

    /** Whether the job has not been replaced and the agent is not stopping. */
    boolean isCurrent() {
      return !closed && isLast();
    }

    private boolean isLast() {
      return current.filter(each -> each == this).isPresent();
    }

    /** Changes the kind of the work from now on. */
    void changeKind(Job.Kind kind) {
      job = new Job(kind, job.what(), job.since(), job.startTimeout(), job.source());
    }

    /** Names the member that the work may copy data from. */
    void copiesFrom(String source) {
      job = job.withSource(source);
    }

    /** Sets {@link Job#startTimeout}. */
    void limitStart(Optional<Duration> timeout) {
      job = new Job(job.kind(), job.what(), job.since(), timeout);
    }

    /**
     * Lets the next cycle start at once after a failure, because the server needs other work first.
     */
    void skipPause() {
      pauseSkipped = true;
    }

    /** Without a pause a job that fails at once would be retried dozens of times a second. */
    private void pause() {
      if (!pauseSkipped && isLast()) {
        world.sleep(BEFORE_ANOTHER);
      }
    }
  }

  /**
   * Jobs that have ended, successfully or not.
   *
   * @param jobs their number, without replaced jobs
   * @param last the last one; empty before the first
   */
  record Ended(long jobs, Optional<Job> last) {}

  /** Updated before an ended job leaves {@link #current()}. */
  Ended ended() {
    return ended;
  }

  /** The number of jobs begun so far; only for the task that begins them. */
  long begun() {
    return begun;
  }

  /**
   * Whether the job that began last ends within {@code limit}; only for the task that begins them.
   */
  boolean lastEndsWithin(Duration limit) {
    return tasks.getLast().join(limit);
  }

  /** Begins no more jobs: the agent is stopping, and a server that it stops must stay down. */
  void close() {
    closed = true;
    unfinished.forEach(Cancellation::request);
  }

  /** After {@link #close}: a copy that outlived the agent would write beside the next agent's. */
  void awaitPrograms() {
    Moment end = world.monotonic().plus(LAST_PROGRAM);
    while (unfinished.stream().anyMatch(Cancellation::hasProgram)) {
      if (world.monotonic().isAfter(end)) {
        log.warning("timed out waiting for a canceled program to exit");
        return;
      }
      world.sleep(POLL);
    }
  }

  /** Ends the programs of a job that prepares a replica's data; the job then fails. */
  void cancelCopyOrRewind() {
    current
        .filter(each ->
            switch (each.job.kind()) {
              case CLONE, REJOIN, RESTART -> true;
              default -> false;
            })
        .ifPresent(each -> each.cancellation.request());
  }

  /**
   * Begins {@code work}. It replaces a running job, whose own work fails when the server is stopped
   * and whose end is ignored.
   *
   * @param work receives its job, to check whether it has been replaced
   */
  void begin(Job.Kind kind, String what, Consumer<RunningJob> work) {
    if (closed) {
      return;
    }
    tasks.removeIf(Task::isDone);
    var begins = new RunningJob(new Job(kind, what, world.monotonic()), tasks);
    makeCurrent(begins).ifPresent(replaced -> wakes.put(new WakeReason.JobReplaced(replaced)));
    begun++;
    unfinished.add(begins.cancellation);
    if (closed) {
      begins.cancellation.request();
    }
    Task task =
        group.spawnDedicated(
            what,
            () -> {
              Optional<Job.Failure> failure = Optional.empty();
              try {
                begins.cancellation.applyTo(() -> work.accept(begins));
              } catch (PortFailure e) {
                boolean refused = e instanceof PortFailure.Refused;
                failure = Optional.of(new Job.Failure(e.getMessage(), refused));
                begins.pause();
              } catch (RuntimeException e) {
                log.internalError(what, e);
                failure = Optional.of(new Job.Failure(e.toString(), false));
                begins.pause();
              }
              unfinished.remove(begins.cancellation);
              if (endUnlessReplaced(begins)) {
                wakes.put(new WakeReason.JobEnded(begins.job, failure));
              }
            });
    tasks.add(task);
  }

  /** Returns the job that {@code next} replaces. */
  private synchronized Optional<Job> makeCurrent(RunningJob next) {
    Optional<Job> replaced = current();
    current = Optional.of(next);
    return replaced;
  }

  /** Synchronized, since a job that ends while it is replaced must not remove its successor. */
  private synchronized boolean endUnlessReplaced(RunningJob running) {
    if (!running.isLast()) {
      return false;
    }
    ended = new Ended(ended.jobs() + 1, Optional.of(running.job));
    current = Optional.empty();
    return true;
  }
}
