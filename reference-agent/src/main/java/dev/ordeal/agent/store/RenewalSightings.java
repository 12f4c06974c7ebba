package dev.ordeal.agent.store;

import dev.ordeal.agent.policy.model.RecordedRenewal;
import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * When this agent first saw each revision of the key of {@link RecordedRenewal}. Any sighting is
 * later than the write and therefore safe; the watch only makes it earlier than the next read.
 */
final class RenewalSightings {
  private static final int REMEMBERED = 16;

  private final World world;
  private final SequencedMap<Long, Moment> watched = new LinkedHashMap<>();
  private Optional<Sighting> lastRead = Optional.empty();

  private record Sighting(Entry entry, RecordedRenewal renewal) {}

  RenewalSightings(World world) {
    this.world = world;
  }

  synchronized void watched(long revision) {
    watched.putIfAbsent(revision, world.monotonic());
    if (watched.size() > REMEMBERED) {
      watched.pollFirstEntry();
    }
  }

  /** A store that was restored meanwhile uses revisions a second time. */
  synchronized void watchInterrupted() {
    watched.clear();
  }

  /** Decodes the key that has just been read. */
  synchronized Optional<RecordedRenewal> read(Optional<Entry> key) {
    long revision = key.map(Entry::revision).orElse(0L);
    if (lastRead.filter(before -> before.entry().revision() > revision).isPresent()) {
      watched.clear();
    }
    lastRead = key.map(this::sighting);
    return lastRead.map(Sighting::renewal);
  }

  private Sighting sighting(Entry entry) {
    return lastRead
        .filter(before -> before.entry().equals(entry))
        .orElseGet(() -> {
          Moment seen = watched.getOrDefault(entry.revision(), world.monotonic());
          return new Sighting(entry, StoreDecoding.renewal(entry, seen));
        });
  }
}
