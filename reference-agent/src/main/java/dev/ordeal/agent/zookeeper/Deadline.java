package dev.ordeal.agent.zookeeper;

import dev.ordeal.agent.store.MemberFailure;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;

/** The common limit of several requests. */
record Deadline(World world, Moment at) {
  static Deadline after(World world, Duration limit) {
    return new Deadline(world, world.monotonic().plus(limit));
  }

  boolean hasPassed() {
    return !world.monotonic().isBefore(at);
  }

  /**
   * The limit of the next request.
   *
   * @throws MemberFailure if no time is left
   */
  Duration left() throws MemberFailure {
    Duration left = at.since(world.monotonic());
    if (!left.isPositive()) {
      throw missed();
    }
    return left;
  }

  static MemberFailure missed() {
    return new MemberFailure(MemberFailure.Kind.UNREACHABLE, "no answer in time");
  }
}
