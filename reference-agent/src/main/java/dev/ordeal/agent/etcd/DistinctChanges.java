package dev.ordeal.agent.etcd;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Reports each change once, from the first member that delivers it. It does not rely on growing
 * revisions: they go back when etcd is restored from a snapshot or replaced. A change that is
 * reported twice costs one cycle, whereas a dropped one delays a failover.
 */
final class DistinctChanges implements EtcdMemberApi.Follower {
  private static final int REMEMBERED = 256;

  private final Consumer<String> onChange;
  private final SequencedSet<Change> reported = new LinkedHashSet<>();

  private record Change(String key, long revision) {}

  DistinctChanges(Consumer<String> onChange) {
    this.onChange = onChange;
  }

  @Override
  public synchronized void changed(String key, long revision) {
    if (reported.add(new Change(key, revision))) {
      if (reported.size() > REMEMBERED) {
        reported.removeFirst();
      }
      onChange.accept(key);
    }
  }

  @Override
  public synchronized void interrupted() {
    reported.clear();
    onChange.accept("");
  }
}
