package dev.ordeal.agent.policy.model;

import dev.ordeal.names.Lsn;
import java.util.Optional;

/**
 * The leader from which a replica has received its timeline. A server that is promoted manually can
 * begin a timeline with the same number at the same position, and the history files of the two are
 * then equal. Pure.
 *
 * @param timeline of the replica; 0 until it is known
 * @param leader empty unless the replica was seen to switch to it while it followed the leader that
 *     had claimed it
 * @param replayed the position in the last cycle, if the replica had another source by then
 */
public record TimelineOrigin(int timeline, Optional<String> leader, Optional<Lsn> replayed) {
  public static final TimelineOrigin UNKNOWN =
      new TimelineOrigin(0, Optional.empty(), Optional.empty());

  /** The origin after {@code seen}. A job may replace the WAL. */
  public static TimelineOrigin after(Observation seen) {
    if (!seen.server().isReplica() || seen.job().isPresent() || seen.isStandbyCluster()) {
      return UNKNOWN;
    }
    TimelineOrigin before = seen.memory().server().timelineOrigin();
    int own = seen.server().wal().timeline().orElse(before.timeline);
    Optional<String> source = seen.server().replication().upstream().map(Upstream::name);
    if (own == before.timeline) {
      return source.equals(before.leader)
          ? before
          : before.elsewhere(seen.server().wal().replayed());
    }
    Optional<String> lastLeader =
        seen.store().leader().map(LeaderKey::name).or(() -> seen.record().leaderName());
    boolean isOfLeader =
        seen.storeReachable()
            && before.timeline > 0
            && own == seen.newestTimeline()
            && source.equals(lastLeader);
    return new TimelineOrigin(own, source.filter(_ -> isOfLeader), Optional.empty());
  }

  /**
   * A source whose WAL can be replayed is on the same timeline, so the origin no longer matters.
   */
  private TimelineOrigin elsewhere(Optional<Lsn> now) {
    return new TimelineOrigin(
        timeline, leader.filter(_ -> replayed.isEmpty() || replayed.equals(now)), now);
  }

  /**
   * Whether the leader writes to a timeline with this number although another member began it. That
   * member must be running, since otherwise the leader may only have been renamed. Patroni claims
   * no timeline, so its member key may show the previous one just after a promotion.
   */
  public boolean isDuplicatedByLeader(Observation seen) {
    Optional<Integer> number = Optional.of(timeline);
    return seen.storeReachable()
        && seen.server().wal().timeline().equals(number)
        && seen.newestTimeline() == timeline
        && replayed.isPresent()
        && replayed.equals(seen.server().wal().replayed())
        && leader
            .filter(name -> !seen.store().isLeader(name))
            .flatMap(seen.store()::member)
            .filter(author -> author.isRunning() && author.role() == MemberRole.REPLICA)
            .isPresent()
        && seen.otherLeader()
            .filter(other -> other.isReferenceAgent() && other.role() == MemberRole.PRIMARY)
            .filter(other -> other.replication().timeline().equals(number))
            .isPresent();
  }
}
