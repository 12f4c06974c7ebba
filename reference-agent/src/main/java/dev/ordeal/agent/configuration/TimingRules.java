package dev.ordeal.agent.configuration;

import dev.ordeal.agent.policy.model.DynamicSettings.Timing;
import java.time.Duration;
import java.util.List;

/** A lease must cover two DCS requests and one cycle. Pure. */
final class TimingRules {
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** The minimum values if every member is a reference agent. */
  static final Timing LEAST_OF_REFERENCE_AGENT =
      new Timing(Duration.ofSeconds(2), Duration.ofMillis(500), Duration.ofMillis(500));

  /** The minimum values if the cluster has members of another kind. */
  static final Timing LEAST_OF_PATRONI =
      new Timing(Duration.ofSeconds(20), SECOND, Duration.ofSeconds(3));

  private TimingRules() {}

  /**
   * The configured times raised to the minimum, then reduced as Patroni does until {@code loop_wait
   * + 2 * retry_timeout <= ttl}.
   */
  static Timing corrected(Timing configured, Timing least, List<String> warnings) {
    Timing raised =
        new Timing(
            raised("ttl", wholeSeconds(configured.timeToLive()), least.timeToLive(), warnings),
            raised("loop_wait", configured.loopWait(), least.loopWait(), warnings),
            raised("retry_timeout", configured.retryTimeout(), least.retryTimeout(), warnings));
    Timing reduced = reduced(raised, least);
    if (!reduced.equals(raised)) {
      warnings.add(
          ("loop_wait (%s) + 2 * retry_timeout (%s) must not exceed ttl (%s);"
                  + " using loop_wait %s and retry_timeout %s")
              .formatted(
                  seconds(raised.loopWait()),
                  seconds(raised.retryTimeout()),
                  seconds(raised.timeToLive()),
                  seconds(reduced.loopWait()),
                  seconds(reduced.retryTimeout())));
    }
    return reduced;
  }

  private static Timing reduced(Timing raised, Timing least) {
    Duration timeToLive = raised.timeToLive();
    // The cycle is not cut below one second; a shorter one keeps its length.
    Duration shortest = shorter(raised.loopWait(), SECOND);
    Duration twoOperations = raised.retryTimeout().multipliedBy(2);
    if (shortest.plus(twoOperations).compareTo(timeToLive) > 0) {
      Duration half = timeToLive.minus(shortest).dividedBy(2);
      boolean whole = least.equals(LEAST_OF_PATRONI);
      return new Timing(timeToLive, shortest, whole ? wholeSeconds(half) : half);
    }
    if (raised.loopWait().plus(twoOperations).compareTo(timeToLive) > 0) {
      return new Timing(timeToLive, timeToLive.minus(twoOperations), raised.retryTimeout());
    }
    return raised;
  }

  private static Duration raised(
      String name, Duration value, Duration least, List<String> warnings) {
    if (value.compareTo(least) >= 0) {
      return value;
    }
    warnings.add(
        "`%s` is %s, which is below the minimum; using %s"
            .formatted(name, seconds(value), seconds(least)));
    return least;
  }

  /** Leases count whole seconds. */
  private static Duration wholeSeconds(Duration time) {
    return Duration.ofSeconds(time.toSeconds());
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  private static String seconds(Duration time) {
    return java.math.BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString();
  }
}
