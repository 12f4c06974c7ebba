package dev.ordeal.live.store;

import dev.ordeal.live.probes.StoreProbes.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Watches a key through all members of a store at once, so that the failure or silence of one
 * delays nothing. All members apply the same log, so revisions order their reports, and those of a
 * member that lags are dropped.
 */
public final class KeyWatch {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

  private final Consumer<Entry> changes;
  private volatile boolean closed;
  private Optional<Entry> last = Optional.empty();

  /** A linearizable read of the key. */
  public interface Read {
    Entry run() throws IOException;
  }

  KeyWatch(Consumer<Entry> changes) {
    this.changes = changes;
  }

  void start(String key, Map<?, MemberClient> members) {
    members.forEach((name, member) ->
        Thread.ofVirtual().name("watch through " + name).start(() -> follow(key, member)));
  }

  private void follow(String key, MemberClient member) {
    try {
      while (!closed) {
        try {
          member.follow(key, this);
        } catch (IOException e) {
          // The member does not serve now; the loop tries it again.
        }
        Thread.sleep(RETRY_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Reads the key before a member is followed. The result is reported if it is the first state, or
   * if its revision shows that the store has lost its data, as one in memory does at a restart.
   */
  public Entry resume(Read read) throws IOException {
    Optional<Entry> before = last();
    Entry now = read.run();
    synchronized (this) {
      boolean wentBack = before.filter(known -> now.revision() < known.revision()).isPresent();
      if (last.isEmpty() || (wentBack && last.equals(before))) {
        report(now);
      }
    }
    return now;
  }

  /** Reports a member's state of the key, unless a later one is known. */
  public synchronized void offer(Entry state) {
    if (state.revision() > revision()) {
      report(state);
    }
  }

  /** The revision of the latest known state; only after {@link #resume}. */
  public long revision() {
    return last().orElseThrow().revision();
  }

  private synchronized Optional<Entry> last() {
    return last;
  }

  private void report(Entry state) {
    boolean isChange = last.filter(state::hasSameContentAs).isEmpty();
    last = Optional.of(state);
    if (isChange && !closed) {
      changes.accept(state);
    }
  }

  public boolean isClosed() {
    return closed;
  }

  void close() {
    closed = true;
  }
}
