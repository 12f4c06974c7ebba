package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * When this agent has seen the key {@code ballot}.
 *
 * @param openSince since when the leader has had the chance to close it; empty if the last read did
 *     not show it
 * @param lastSeen the last read that showed it, or the last change that the watch reported
 * @param votersMissingSince since when a standby in {@code sync} has not streamed from this
 *     primary, if that began with a ballot
 */
public record BallotMemory(
    Optional<Moment> openSince, Optional<Moment> lastSeen, Optional<Moment> votersMissingSince) {
  public static final BallotMemory NONE =
      new BallotMemory(Optional.empty(), Optional.empty(), Optional.empty());

  /** Time that voters need to connect again after a ballot was closed. */
  public static final Duration RECONNECT = Duration.ofSeconds(1);

  public static BallotMemory after(Observation seen) {
    BallotMemory before = seen.memory().ballots();
    boolean isOpen = seen.storeReachable() && seen.store().ballot().isPresent();
    Optional<Moment> now = Optional.of(seen.now());
    Optional<Moment> last = isOpen ? now : before.lastSeen;
    boolean isRecent = last.filter(at -> seen.now().isBefore(at.plus(RECONNECT))).isPresent();
    return new BallotMemory(
        seen.store().ballot().filter(_ -> isOpen).map(ballot -> openSince(seen, ballot)),
        last,
        before
            .votersMissingSince
            .or(() -> now.filter(_ -> isRecent))
            .filter(_ -> isVoterMissing(seen)));
  }

  /**
   * The watch reports a ballot before a cycle has read it. That time counts for at most half of
   * what the leader has: a slow store delays the leader too.
   */
  private static Moment openSince(Observation seen, Ballot ballot) {
    Duration timeout = seen.settings().failover().fastTimeout().orElse(Duration.ZERO);
    return seen.memory()
        .ballots()
        .openSince
        .filter(since -> !since.isBefore(ballot.seen()))
        .orElse(Comparables.max(ballot.seen(), seen.now().minus(timeout.dividedBy(4))));
  }

  private static boolean isVoterMissing(Observation seen) {
    List<Server.Standby> standbys = seen.server().replication().standbys();
    return seen.isNamedLeader()
        && seen.store().sync().standbys().stream()
            .anyMatch(voter ->
                standbys.stream().noneMatch(each -> each.isStreaming() && each.isOf(voter)));
  }
}
