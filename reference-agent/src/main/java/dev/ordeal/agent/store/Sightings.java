package dev.ordeal.agent.store;

import dev.ordeal.agent.store.KeyValueStore.Entry;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * When this agent first saw each revision of one key. Any sighting is later than the write; the
 * watch only makes it earlier than the next read.
 */
final class Sightings {
  private static final int REMEMBERED = 16;

  private final World world;
  private final String key;
  private final SequencedMap<Long, Moment> watched = new LinkedHashMap<>();
  private Optional<Sighting> lastRead = Optional.empty();

  record Sighting(Entry entry, Moment first) {}

  Sightings(World world, String key) {
    this.world = world;
    this.key = key;
  }

  /** Ignores other keys. */
  synchronized void watched(String changed, long revision) {
    if (changed.equals(key)) {
      watched.putIfAbsent(revision, world.monotonic());
    }
    if (watched.size() > REMEMBERED) {
      watched.pollFirstEntry();
    }
  }

  /** A store that was restored meanwhile uses revisions a second time. */
  synchronized void watchInterrupted() {
    watched.clear();
  }

  /** The key among the entries that have just been read; empty if it is absent. */
  synchronized Optional<Sighting> in(Map<String, Entry> entries) {
    Optional<Entry> entry = Optional.ofNullable(entries.get(key));
    long revision = entry.map(Entry::revision).orElse(0L);
    if (lastRead.filter(before -> before.entry().revision() > revision).isPresent()) {
      watched.clear();
    }
    lastRead = entry.map(this::sighting);
    return lastRead;
  }

  private Sighting sighting(Entry entry) {
    return lastRead
        .filter(before -> before.entry().equals(entry))
        .orElseGet(
            () -> new Sighting(entry, watched.getOrDefault(entry.revision(), world.monotonic())));
  }
}
