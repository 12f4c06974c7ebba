package dev.ordeal.agent.policy.model;

import java.util.Optional;

/**
 * The leader from which a replica has received its timeline. A server that is promoted manually can
 * begin a timeline with the same number at the same position, and the history files of the two are
 * then equal. Pure.
 *
 * @param timeline of the replica; 0 until it is known
 * @param leader empty unless the replica was seen to switch to it while it followed the leader that
 *     had claimed it
 */
public record TimelineOrigin(int timeline, Optional<String> leader) {
  public static final TimelineOrigin UNKNOWN = new TimelineOrigin(0, Optional.empty());

  /** The origin after {@code seen}. A job may replace the WAL. */
  public static TimelineOrigin after(Observation seen) {
    if (!seen.server().isReplica() || seen.job().isPresent() || seen.isStandbyCluster()) {
      return UNKNOWN;
    }
    TimelineOrigin before = seen.memory().server().timelineOrigin();
    int own = seen.server().wal().timeline().orElse(before.timeline);
    if (own == before.timeline) {
      return before;
    }
    Optional<String> source = seen.server().replication().upstream().map(Upstream::name);
    Optional<String> lastLeader =
        seen.store().leader().map(LeaderKey::name).or(() -> seen.record().leaderName());
    boolean isOfLeader =
        before.timeline > 0 && own == seen.newestTimeline() && source.equals(lastLeader);
    return new TimelineOrigin(own, source.filter(_ -> isOfLeader));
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
