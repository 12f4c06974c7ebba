package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.Diagnosis;
import dev.ordeal.assess.advice.Finding;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import java.util.List;
import java.util.Optional;

/**
 * Clients that retry against a silent primary fill HAProxy's {@code maxconn}. HAProxy 3.0.11 never
 * frees a session that {@code shutdown-sessions} ends while it is still connecting, so the proxy
 * stays full after the failover.
 */
final class LowConnectionLimit implements AdviceRule {
  /** A few of the sessions end when the old primary returns. */
  private static final double FULL = 0.8;

  /** Even a small pool of clients, with its retries, needs this many sessions. */
  private static final int LEAST = 30;

  @Override
  public Optional<Diagnosis> diagnose(Situation situation) {
    String advised = Setting.CONNECTION_LIMIT.value();
    return situation
        .subject()
        .connectionLimit()
        .filter(limit -> limit < Integer.parseInt(advised))
        .map(limit ->
            Diagnosis.of(
                    new Advice(
                        "the clients' attempts on the old primary use up HAProxy's `maxconn` of "
                            + limit,
                        "Raise `maxconn` to %s.".formatted(advised),
                        "HAProxy may need more memory and file descriptors.",
                        Setting.CONNECTION_LIMIT))
                .predicting(Harm.NO_WRITES, StandardFailure.POWER_LOSS)
                .predictingOnlyIf(limit < LEAST)
                .explaining(finding -> wasFull(finding, limit, situation)));
  }

  private static boolean wasFull(Finding finding, int limit, Situation situation) {
    return List.of(Harm.NO_WRITES, Harm.NOT_RECOVERED, Harm.TOO_SLOW).contains(finding.harm())
        && situation.results().stream()
            .filter(result -> result.failure() == finding.failure())
            .flatMap(result -> result.proxySessions().stream())
            .anyMatch(left -> left >= FULL * limit);
  }

  @Override
  public String source() {
    return Sources.haproxy("3.2-maxconn");
  }
}
