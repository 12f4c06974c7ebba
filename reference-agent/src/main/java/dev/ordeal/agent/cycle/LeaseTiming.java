package dev.ordeal.agent.cycle;

import static dev.ordeal.agent.policy.model.Comparables.clamp;
import static dev.ordeal.agent.policy.model.Comparables.min;

import java.time.Duration;

/**
 * When a lease is renewed and when it can no longer be relied on, all counted from the sending of a
 * renewal. Pure.
 *
 * <p>From longest to shortest: {@code ttl}, after which the store may release the key; {@code
 * fenceAfter}, when the guardian kills the server; {@code demoteAfter}, when the agent begins a
 * fast stop. The intervals between them are the longest times that the guardian and the stop need.
 *
 * @param renewEvery how often a renewal is sent
 * @param renewalLimit how long one may take, including attempts at all members of the store
 */
public record LeaseTiming(
    Duration renewEvery, Duration renewalLimit, Duration demoteAfter, Duration fenceAfter) {
  private static final Duration LEAST_MARGIN = Duration.ofMillis(250);
  private static final Duration MOST_MARGIN = Duration.ofSeconds(2);
  private static final Duration LEAST_STOP = Duration.ofMillis(350);
  private static final Duration MOST_STOP = Duration.ofSeconds(3);
  private static final Duration LEAST_RENEWAL = Duration.ofMillis(300);
  private static final Duration MOST_RENEWAL = Duration.ofSeconds(3);

  public static LeaseTiming of(Duration timeToLive, Duration loopWait) {
    Duration margin = clamp(timeToLive.dividedBy(10), LEAST_MARGIN, MOST_MARGIN);
    Duration stop = clamp(timeToLive.dividedBy(7), LEAST_STOP, MOST_STOP);
    Duration fenceAfter = timeToLive.minus(margin);
    Duration demoteAfter = fenceAfter.minus(stop);

    Duration renewEvery =
        clamp(timeToLive.dividedBy(6), LEAST_RENEWAL, min(loopWait, MOST_RENEWAL));
    return new LeaseTiming(
        renewEvery,
        demoteAfter.minus(renewEvery).dividedBy(2).plusMillis(300),
        demoteAfter,
        fenceAfter);
  }
}
