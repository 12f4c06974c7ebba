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
  private WalComparison verdict = WalComparison.UNKNOWN;

  /** The last position of the running replica whose timeline was known. */
  private Optional<Server.Wal> last = Optional.empty();

  /** Whether the server has stopped since, so that its WAL may have been replaced. */
  private boolean hasStopped;

  /**
   * A divergence stands until the server is known to have other WAL, or a comparison refutes it.
   *
   * @param store the view whose history applies to this server
   */
  boolean holds(WalComparison comparison, Server.Wal wal, Optional<StoreView> store) {
    boolean isReplaying = wal.replayed().isPresent();
    boolean isKnown = isReplaying && wal.timeline().isPresent();
    hasStopped |= !isReplaying;
    if (isKnown) {
      if (last.filter(before -> isReplaced(before, wal)).isPresent()) {
        verdict = WalComparison.UNKNOWN;
      }
      last = Optional.of(wal);
      hasStopped = false;
    }
    // The comparison of a stopped server is still reported after its rewind.
    if (isReplaying && comparison != WalComparison.UNKNOWN) {
      verdict = comparison;
    }
    return verdict == WalComparison.DIVERGED
        || verdict == WalComparison.DUPLICATE_TIMELINE
        || (!isKnown && store.filter(this::showsDivergenceOfLast).isPresent());
  }

  /** A copy that replaces a duplicate timeline has the same number. */
  private boolean isReplaced(Server.Wal before, Server.Wal now) {
    return !before.timeline().equals(now.timeline())
        || (verdict == WalComparison.DUPLICATE_TIMELINE
            && hasStopped
            && !before.replayed().equals(now.replayed()));
  }

  private boolean showsDivergenceOfLast(StoreView view) {
    return last.filter(wal -> view.showsDivergence(wal.timeline(), wal.replayed())).isPresent();
  }
}
