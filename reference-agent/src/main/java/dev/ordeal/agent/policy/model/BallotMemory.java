package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * When this agent has seen the key {@code ballot}.
 *
 * @param openSince the first of the reads in a row that show it; empty if the last did not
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
        before.openSince.or(() -> now).filter(_ -> isOpen),
        last,
        before
            .votersMissingSince
            .or(() -> now.filter(_ -> isRecent))
            .filter(_ -> isVoterMissing(seen)));
  }

  private static boolean isVoterMissing(Observation seen) {
    List<Server.Standby> standbys = seen.server().replication().standbys();
    return seen.isNamedLeader()
        && seen.store().sync().standbys().stream()
            .anyMatch(voter ->
                standbys.stream()
                    .noneMatch(each -> each.isStreaming() && each.name().equalsIgnoreCase(voter)));
  }
}
