package dev.ordeal.agent.store;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Reports each change once, from the first member that delivers it. It does not rely on growing
 * revisions: they go back when the store is restored from a snapshot or replaced. A change that is
 * reported twice costs one cycle, whereas a dropped one delays a failover. Recorded renewals need
 * no cycle; only their time is noted.
 */
final class DistinctChanges implements KeyValueStore.Watcher {
  private static final int REMEMBERED = 256;

  private final Consumer<String> onChange;
  private final RenewalSightings renewals;
  private final SequencedSet<Change> reported = new LinkedHashSet<>();

  private record Change(String key, long revision) {}

  DistinctChanges(Consumer<String> onChange, RenewalSightings renewals) {
    this.onChange = onChange;
    this.renewals = renewals;
  }

  @Override
  public synchronized void changed(String key, long revision) {
    if (key.equals(ClusterKeys.RENEWED)) {
      renewals.watched(revision);
    } else if (revision == 0 || reported.add(new Change(key, revision))) {
      if (reported.size() > REMEMBERED) {
        reported.removeFirst();
      }
      onChange.accept(key);
    }
  }

  @Override
  public synchronized void interrupted() {
    reported.clear();
    renewals.watchInterrupted();
    onChange.accept("");
  }
}
