package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.WalComparison;
import java.util.Optional;

/**
 * Remembers that the server's WAL has diverged from the leader's, which only one cycle is told. The
 * key {@code history} does not show every divergence: it may lack the server's timeline.
 */
final class KnownDivergence {
  private boolean isDiverged;

  /** The last position of the running replica whose timeline was known. */
  private Optional<Server.Wal> last = Optional.empty();

  /** The server is about to start with WAL that a comparison has shown to be not the leader's. */
  void startsUnrepaired() {
    isDiverged = true;
    last = Optional.empty();
  }

  /**
   * A divergence stands until the server is known to be on another timeline, or until the next
   * comparison.
   *
   * @param store the view whose history applies to this server
   */
  boolean holds(WalComparison comparison, Server.Wal wal, Optional<StoreView> store) {
    boolean isReplaying = wal.replayed().isPresent();
    boolean isKnown = isReplaying && wal.timeline().isPresent();
    if (isKnown) {
      isDiverged &= last.filter(before -> !before.timeline().equals(wal.timeline())).isEmpty();
      last = Optional.of(wal);
    }
    // The comparison of a stopped server is still reported after its rewind.
    if (isReplaying && comparison != WalComparison.UNKNOWN) {
      isDiverged =
          comparison == WalComparison.DIVERGED || comparison == WalComparison.DUPLICATE_TIMELINE;
    }
    return isDiverged || (!isKnown && store.filter(this::showsDivergenceOfLast).isPresent());
  }

  private boolean showsDivergenceOfLast(StoreView view) {
    return last.filter(wal -> view.showsDivergence(wal.timeline(), wal.replayed())).isPresent();
  }
}
