package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.WalComparison;
import java.util.Optional;

/**
 * Remembers that the server's WAL has diverged from the leader's, which only one cycle is told. The
 * key {@code history} does not show every divergence: it may lack the server's timeline.
 */
final class KnownDivergence {
  private Optional<Server.Wal> diverged = Optional.empty();

  /** A divergence stands until the server has replayed other WAL, or a comparison refutes it. */
  boolean holds(WalComparison comparison, Server.Wal wal) {
    diverged =
        switch (comparison) {
          case DIVERGED, DUPLICATE_TIMELINE -> Optional.of(wal);
          case CONTINUES, WAL_MISSING -> Optional.empty();
          case UNKNOWN -> diverged;
        };
    return diverged
        .filter(known ->
            known.timeline().equals(wal.timeline()) && known.replayed().equals(wal.replayed()))
        .isPresent();
  }
}
