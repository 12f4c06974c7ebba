package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.CommitMode;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.failures.Timings;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.promises.Capability;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses {@code ttl}, {@code loop_wait} and {@code retry_timeout}. It considers only times that
 * the agent accepts as they are, and that leave the watchdog its slack.
 */
final class SafeTimes {
  /** Longer times than these gain nothing that is worth searching for. */
  private static final long LONGEST_TTL = 300;

  private SafeTimes() {}

  /**
   * The least change with which the worst case of all {@code failures} meets the RTO, or else the
   * shortest times. A long lease is kept before a long cycle, since it tolerates more.
   */
  static Timings meeting(Situation situation, Predicate<StandardFailure> failures) {
    Timings now = situation.timings();
    CommitMode mode = situation.commitMode();
    boolean isPatroni = situation.has(Capability.PATRONI);
    long leastRetry = isPatroni ? 3 : 1;
    long leastTtl = isPatroni ? 20 : 3;
    Timings shortest = now;
    for (long ttl = (long) Math.min(now.ttl(), LONGEST_TTL); ttl >= leastTtl; ttl--) {
      long longestCycle = Math.clamp(ttl / 4, 1, Math.max(1, (long) now.loopWait()));
      long leastCycle = ttl == leastTtl ? 1 : Math.min(2, longestCycle);
      for (long cycle = longestCycle; cycle >= leastCycle; cycle--) {
        long retry = Math.min(Math.max((long) now.retryTimeout(), leastRetry), (ttl - cycle) / 2);
        var times = new Timings(ttl, cycle, retry, now.checks());
        if (retry >= leastRetry && !WatchdogMargin.losesSlack(situation, times)) {
          shortest = times;
          if (Stream.of(StandardFailure.values())
              .filter(failures)
              .flatMap(failure -> times.worstCase(failure, mode).stream())
              .noneMatch(situation.objective()::isExceededBy)) {
            return times;
          }
        }
      }
    }
    return shortest;
  }

  /** All three, since Patroni may have adjusted what the files say. */
  static List<Setting> settings(Timings times) {
    return List.of(
        Setting.dynamic("ttl", (long) times.ttl()),
        Setting.dynamic("loop_wait", (long) times.loopWait()),
        Setting.dynamic("retry_timeout", (long) times.retryTimeout()));
  }

  /** A sentence without its full stop. */
  static String change(Timings times) {
    return "Set `ttl: %d`, `loop_wait: %d` and `retry_timeout: %d`"
        .formatted((long) times.ttl(), (long) times.loopWait(), (long) times.retryTimeout());
  }
}
