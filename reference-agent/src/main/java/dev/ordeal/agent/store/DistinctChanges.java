package dev.ordeal.agent.store;

import java.util.LinkedHashSet;
import java.util.List;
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
  private final List<Sightings> sightings;
  private final SequencedSet<Change> reported = new LinkedHashSet<>();

  private record Change(String key, long revision) {}

  DistinctChanges(Consumer<String> onChange, List<Sightings> sightings) {
    this.onChange = onChange;
    this.sightings = sightings;
  }

  @Override
  public synchronized void changed(String key, long revision) {
    sightings.forEach(each -> each.watched(key, revision));
    if (!key.equals(ClusterKeys.RENEWED)
        && (revision == 0 || reported.add(new Change(key, revision)))) {
      if (reported.size() > REMEMBERED) {
        reported.removeFirst();
      }
      onChange.accept(key);
    }
  }

  @Override
  public synchronized void interrupted() {
    reported.clear();
    sightings.forEach(Sightings::watchInterrupted);
    onChange.accept("");
  }
}
