package dev.ordeal.agent.cycle;

import dev.ordeal.agent.policy.model.LeaderKey;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;
import java.util.Optional;

/**
 * Spaces out rewinds and copies that keep failing: each costs this node and the leader work. The
 * first failure is retried at once, and a new leader ends the wait.
 */
final class RepairBackoff {
  private static final long LONGEST_SECONDS = 60;

  private record Failure(Optional<String> leader, long seconds, Moment retryAt) {}

  private final World world;
  private volatile Optional<Failure> last = Optional.empty();

  RepairBackoff(World world) {
    this.world = world;
  }

  boolean waits(Observation seen) {
    return under(seen).filter(failure -> world.monotonic().isBefore(failure.retryAt())).isPresent();
  }

  void failed(Observation seen) {
    long seconds =
        under(seen).map(before -> Math.min(2 * before.seconds() + 1, LONGEST_SECONDS)).orElse(0L);
    last =
        Optional.of(
            new Failure(
                leader(seen), seconds, world.monotonic().plus(Duration.ofSeconds(seconds))));
  }

  void succeeded() {
    last = Optional.empty();
  }

  private Optional<Failure> under(Observation seen) {
    return last.filter(failure -> failure.leader().equals(leader(seen)));
  }

  private static Optional<String> leader(Observation seen) {
    return seen.store().leader().map(LeaderKey::name);
  }
}
