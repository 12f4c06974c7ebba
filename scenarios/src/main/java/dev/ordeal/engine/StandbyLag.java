package dev.ordeal.engine;

import dev.ordeal.evidence.Event;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.Role;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Tells from the sensors' samples whether a standby streams, but has not caught up. */
final class StandbyLag implements Consumer<Event> {
  /** Less than the lag that {@code every-node-streams-again} allows. */
  private static final long LAG_NS = 500_000_000;

  private final NavigableMap<Long, Lsn> written = new TreeMap<>();
  private final Map<String, Boolean> isBehind = new TreeMap<>();

  @Override
  public void accept(Event event) {
    if (event instanceof Event.ServerSample sample) {
      sample.lsn().map(Lsn::parse).ifPresent(position -> add(sample, position));
    }
  }

  private synchronized void add(Event.ServerSample sample, Lsn position) {
    Optional<Map.Entry<Long, Lsn>> goal =
        Optional.ofNullable(written.floorEntry(sample.atNs() - LAG_NS));
    goal.ifPresent(oldest -> written.headMap(oldest.getKey()).clear());
    boolean isPrimary = sample.role().equals(Optional.of(Role.PRIMARY.name()));
    if (isPrimary) {
      written.put(sample.atNs(), position);
    }
    isBehind.put(
        sample.node(),
        sample.streaming().orElse(false)
            && goal.filter(at -> at.getValue().compareTo(position) > 0).isPresent());
  }

  synchronized boolean isAnyBehind() {
    return isBehind.containsValue(true);
  }
}
