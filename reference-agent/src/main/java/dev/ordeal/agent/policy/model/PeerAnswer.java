package dev.ordeal.agent.policy.model;

import dev.ordeal.names.Lsn;
import java.util.Optional;

/**
 * Another agent's answer to {@code GET /patroni}, asked before an election or a handover.
 *
 * @param reachable whether it answered at all
 * @param primary whether its server is, or very recently was, a primary
 * @param position the greater of received and replayed position; empty if unknown
 * @param watchdogFailed whether it cannot lead because its watchdog does not work
 * @param impaired whether it reports an {@link Impairment} that prevents service
 * @param unreplayedWal whether it has received more than it has replayed
 * @param record {@link ClusterRecord#NONE} from Patroni and earlier releases
 */
public record PeerAnswer(
    String name,
    boolean reachable,
    boolean primary,
    Optional<Lsn> position,
    Optional<Integer> timeline,
    Tags tags,
    boolean watchdogFailed,
    boolean diskFull,
    boolean impaired,
    boolean unreplayedWal,
    ClusterRecord record) {

  /**
   * Whether it has all WAL up to and including the record at {@code end}. On a later timeline,
   * after a manual promotion, or on an unknown one, its position does not show that.
   *
   * @param of timeline of that WAL, if known
   */
  public boolean hasAll(Lsn end, Optional<Integer> of) {
    boolean follows = of.flatMap(mine -> timeline.filter(its -> its <= mine)).isPresent();
    return !primary && follows && position.filter(at -> at.compareTo(end) > 0).isPresent();
  }

  /** This answer with the timeline of its member key, if it has none: Patroni's may lack it. */
  public PeerAnswer orTimeline(Optional<Integer> published) {
    return new PeerAnswer(
        name,
        reachable,
        primary,
        position,
        timeline.or(() -> published),
        tags,
        watchdogFailed,
        diskFull,
        impaired,
        unreplayedWal,
        record);
  }

  /** Whether it answered and its tags, watchdog and disk let it lead. */
  public boolean isAble() {
    return reachable && !tags.noFailover() && !watchdogFailed && !diskFull;
  }

  /** Whether its server has answered as a replica, with a position. */
  public boolean isReplica() {
    return reachable && !primary && position.isPresent();
  }

  public static PeerAnswer unreachable(String name) {
    return new PeerAnswer(
        name,
        false,
        false,
        Optional.empty(),
        Optional.empty(),
        Tags.NONE,
        false,
        false,
        false,
        false,
        ClusterRecord.NONE);
  }
}
