package dev.ordeal.agent.cycle;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;

/**
 * The time to live that was requested for a lease, and what the store made of it. Pure.
 *
 * @param reliedOn from which deadlines are derived
 * @param limitedBy the server's setting that made {@code granted} differ from {@code requested}
 */
record LeaseTerms(
    Duration requested, Duration granted, Duration reliedOn, Optional<String> limitedBy) {

  /** Before the first grant. */
  static final LeaseTerms NONE =
      new LeaseTerms(Duration.ZERO, Duration.ZERO, Duration.ZERO, Optional.empty());

  static LeaseTerms of(Duration requested, Lease lease) {
    return new LeaseTerms(
        requested, lease.timeToLive(), lease.reliedOn(requested), lease.limitedBy());
  }

  boolean isShortened() {
    return granted.compareTo(requested) < 0;
  }

  /** The time to live that a lease for {@code wanted} can be relied on, as far as is known. */
  Duration expectedFor(Duration wanted) {
    return wanted.equals(requested) ? reliedOn : wanted;
  }

  /** Empty if the store has granted what was requested, or only rounded it up. */
  Optional<String> warning() {
    String difference =
        "the DCS granted a session timeout of %s s instead of ttl %s s"
            .formatted(seconds(granted), seconds(requested));
    if (isShortened()) {
      return Optional.of(
          "%s; the write deadline follows the granted timeout; raise %s or lower ttl"
              .formatted(difference, limitedBy.orElse("the server's limit")));
    }
    return limitedBy
        .filter(_ -> !granted.equals(requested))
        .map(setting ->
            "%s; a failover takes at least that long; lower %s or raise ttl"
                .formatted(difference, setting));
  }

  private static String seconds(Duration time) {
    return BigDecimal.valueOf(time.toMillis(), 3).stripTrailingZeros().toPlainString();
  }
}
