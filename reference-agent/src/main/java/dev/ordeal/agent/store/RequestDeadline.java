package dev.ordeal.agent.store;

import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.world.Moment;
import dev.ordeal.world.World;
import java.time.Duration;

/** The common limit of several requests that make up one operation. */
final class RequestDeadline {
  private final World world;
  private final String what;
  private final Duration limit;
  private final Moment end;

  RequestDeadline(World world, String what, Duration limit) {
    this.world = world;
    this.what = what;
    this.limit = limit;
    this.end = world.monotonic().plus(limit);
  }

  /** The limit of the first request. */
  Duration limit() {
    return limit;
  }

  /**
   * The limit of a further request.
   *
   * @throws PortFailure.Unavailable if no time is left
   */
  Duration left() {
    Duration left = end.since(world.monotonic());
    if (!left.isPositive()) {
      throw new PortFailure.Unavailable("could not " + what + ": the DCS did not answer in time");
    }
    return left;
  }
}
