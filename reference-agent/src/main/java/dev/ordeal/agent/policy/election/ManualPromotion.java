package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.SyncState;
import java.util.Optional;

/**
 * Detects servers promoted manually, not by an agent. The WAL position of such a server does not
 * show whether it has the writes acknowledged elsewhere since. Pure.
 */
public final class ManualPromotion {
  private ManualPromotion() {}

  /**
   * Whether no leader started {@code timeline}: agents claim a timeline in the store before they
   * promote, and leaders write history for all but the first one.
   */
  public static boolean isOn(Observation seen, Optional<Integer> timeline) {
    return timeline.filter(each -> each > Math.max(1, seen.newestTimeline())).isPresent();
  }

  /**
   * Whether this server, a primary without the key, may lack acknowledged writes: in synchronous
   * mode if it was no synchronous standby, in quorum mode always, since other voters may have
   * acknowledged.
   */
  public static boolean mayLackWrites(Observation seen) {
    SyncState sync = seen.syncForPrimary();
    return seen.settings().isSynchronous()
        && sync.exists()
        && sync.leader().filter(seen.me()::equalsIgnoreCase).isEmpty()
        && (seen.settings().isQuorum()
            || sync.quorum() > 0
            || seen.isSyncLost()
            || !sync.isStandby(seen.me()))
        && isOn(seen, seen.server().wal().timeline());
  }
}
