package dev.ordeal.simulation.postgres;

import dev.ordeal.environment.SynchronousCommit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongConsumer;

/**
 * Commits in progress: each waits for the local flush of its record, then for its standbys. Both
 * waits end in WAL order, so commits become visible in that order. Unlike in PostgreSQL, a local
 * commit therefore also makes earlier ones visible that still wait for their standbys.
 */
final class Commits {
  private final Deque<Waiting> forFlush = new ArrayDeque<>();
  private final Deque<Waiting> forStandbys = new ArrayDeque<>();
  private final LongConsumer onVisible;
  private SynchronousCommit level = SynchronousCommit.REMOTE;

  private record Waiting(long position, SynchronousCommit level, Runnable then) {}

  /**
   * @param onVisible receives the position up to which commits are visible from now on
   */
  Commits(LongConsumer onVisible) {
    this.onVisible = onVisible;
  }

  /** Sets {@code synchronous_commit} for later commits; those in progress keep theirs. */
  void setLevel(SynchronousCommit level) {
    this.level = level;
  }

  void add(long position, Runnable then) {
    forFlush.add(new Waiting(position, level, then));
  }

  /** Completes the commits up to the positions {@code flushed} and {@code confirmed}. */
  void release(long flushed, boolean waitsForStandbys, long confirmed) {
    while (!forFlush.isEmpty() && forFlush.getFirst().position() <= flushed) {
      Waiting next = forFlush.removeFirst();
      if (next.level().waitsForStandbys()) {
        forStandbys.add(next);
      } else {
        complete(next);
      }
    }
    while (!forStandbys.isEmpty()
        && (!waitsForStandbys || forStandbys.getFirst().position() <= confirmed)) {
      complete(forStandbys.removeFirst());
    }
  }

  private void complete(Waiting commit) {
    onVisible.accept(commit.position());
    commit.then().run();
  }

  /** Drops all waiting commits without an answer. */
  void clear() {
    forFlush.clear();
    forStandbys.clear();
  }
}
