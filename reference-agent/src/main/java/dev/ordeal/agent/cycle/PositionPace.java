package dev.ordeal.agent.cycle;

import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.Optional;

/**
 * Limits how often a key is written only because WAL positions have advanced. They change with
 * every commit, and the store may keep each version of a key until it is compacted.
 */
final class PositionPace {
  private Optional<Moment> written = Optional.empty();

  /** When the next positions may be written; empty if they may be now. */
  Optional<Moment> postponedUntil(Moment now, Duration interval) {
    return written.map(last -> last.plus(interval)).filter(now::isBefore);
  }

  void written(Moment now) {
    written = Optional.of(now);
  }
}
