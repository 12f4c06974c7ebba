package dev.ordeal.agent.policy.election;

import dev.ordeal.agent.policy.model.HistoryLine;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.TimelineOrigin;
import java.util.List;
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
   * acknowledged. A claim of its timeline counts only if it held the key last.
   */
  public static boolean mayLackWrites(Observation seen) {
    SyncState sync = seen.syncForPrimary();
    Optional<Integer> timeline = seen.server().wal().timeline();
    return seen.settings().isSynchronous()
        && sync.exists()
        && sync.leader().filter(seen.me()::equalsIgnoreCase).isEmpty()
        && (seen.settings().isQuorum()
            || sync.quorum() > 0
            || seen.isSyncLost()
            || !sync.isStandby(seen.me()))
        && (seen.record().leaderName().equals(Optional.of(seen.me()))
            ? isOn(seen, timeline)
            : timeline.filter(own -> own > lastBegun(seen)).isPresent());
  }

  /**
   * Whether this replica may lack commits of {@code voter}, which is on an earlier timeline. A
   * claim does not exclude that: if the promotion fails, a manual one takes the same number. So
   * unless a leader is known to have begun this timeline, it must begin after the voter's WAL.
   */
  static boolean mayLackWalOf(Observation seen, Votes.Voter voter) {
    Server.Wal mine = seen.server().wal();
    TimelineOrigin origin = seen.memory().server().timelineOrigin();
    if (!hasHistory(seen)
        || (origin.leader().isPresent()
            && mine.timeline().equals(Optional.of(origin.timeline())))) {
      return false;
    }
    if (mine.ancestors().isEmpty()) {
      return mine.timeline().filter(own -> own > lastBegun(seen)).isPresent();
    }
    HistoryLine fork = mine.ancestors().getLast();
    return seen.store().timelines().history().orElse(List.of()).stream()
            .noneMatch(line -> line.timeline() == fork.timeline() && line.at().equals(fork.at()))
        && mine.ancestors().stream()
            .noneMatch(line ->
                voter.timeline().equals(Optional.of(line.timeline()))
                    && voter.position().filter(end -> end.compareTo(line.at()) <= 0).isPresent());
  }

  /** The newest timeline that a leader has begun; without the history, that one has claimed. */
  private static int lastBegun(Observation seen) {
    return Math.max(1, hasHistory(seen) ? seen.store().timeline() : seen.newestTimeline());
  }

  /** False if the key {@code history} may have lost lines. */
  private static boolean hasHistory(Observation seen) {
    return !seen.isSyncLost()
        && (seen.store().timelines().history().isPresent() || !seen.record().historySeen());
  }
}
