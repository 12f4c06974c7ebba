package dev.ordeal.assess.advice;

import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.input.Setting;
import java.util.List;

/**
 * Advises a higher connection limit for HAProxy. Clients that retry against a silent primary fill
 * HAProxy's {@code maxconn}. HAProxy 3.0.11 never frees a session that {@code shutdown-sessions}
 * ends while it is still connecting, so the proxy stays full after the failover.
 */
final class LowConnectionLimit implements AdviceRule {
  /** A few of the sessions end when the old primary returns. */
  private static final double FULL = 0.8;

  @Override
  public boolean explains(Finding finding, Situation situation) {
    return List.of(Harm.NO_WRITES, Harm.NOT_RECOVERED).contains(finding.harm())
        && situation.results().stream()
            .filter(result -> result.failure() == finding.failure())
            .flatMap(result -> result.proxySessions().stream())
            .anyMatch(left ->
                situation
                    .subject()
                    .connectionLimit()
                    .filter(limit ->
                        left >= FULL * limit
                            && limit < Integer.parseInt(Setting.CONNECTION_LIMIT.value()))
                    .isPresent());
  }

  @Override
  public Advice advice(Situation situation) {
    return new Advice(
        "the clients' attempts on the old primary used up HAProxy's `maxconn`",
        "Raise `maxconn` to %s. Check `show sess` after a failover: HAProxy 3.0.11 keeps such sessions until it is restarted."
            .formatted(Setting.CONNECTION_LIMIT.value()),
        "HAProxy may need more memory and file descriptors.",
        Setting.CONNECTION_LIMIT);
  }
}
