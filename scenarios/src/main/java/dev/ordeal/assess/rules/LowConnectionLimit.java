package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.Finding;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.environment.configuration.HaproxyFile.Section;
import dev.ordeal.environment.plan.ProxyPlan;
import dev.ordeal.evidence.ProxyChecks;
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

  /** The sessions a second that the clients of an assessment open during a long silence. */
  private static final double ATTEMPTS_PER_SECOND = 4;

  private static final List<StandardFailure> SILENT_PRIMARY =
      List.of(
          StandardFailure.POWER_LOSS,
          StandardFailure.LAGGING_REPLICATION,
          StandardFailure.ISOLATED_PRIMARY,
          StandardFailure.HOST_LOSS);

  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    String advised = Setting.CONNECTION_LIMIT.value();
    return situation
        .subject()
        .connectionLimit()
        .filter(limit -> limit < Integer.parseInt(advised))
        .map(limit ->
            RuleResult.of(
                    new Advice(
                        "clients that try the silent primary 4 times a second use up a `maxconn` of %d in HAProxy 3.0.11, which does not free such sessions"
                            .formatted(limit),
                        "Raise `maxconn` to %s.".formatted(advised),
                        "HAProxy may need more memory and file descriptors. To protect"
                            + " `max_connections`, give each server a `maxconn` of its own.",
                        Setting.CONNECTION_LIMIT))
                .predicting(
                    Harm.NO_WRITES,
                    limit <= attemptsIn(secondsOfConnecting(situation))
                        ? SILENT_PRIMARY
                        : List.of())
                .explaining(finding -> wasFull(finding, limit, situation)));
  }

  /** In the first 3 s every client tries, which adds about seven attempts a second. */
  private static double attemptsIn(double seconds) {
    return ATTEMPTS_PER_SECOND * seconds + 7 * Math.min(seconds, 3);
  }

  /** The time whose attempts are still connecting when the primary is marked down and they leak. */
  private static double secondsOfConnecting(Situation situation) {
    Optional<ProxyChecks> checks =
        situation.timings().checks().filter(ProxyChecks::shutdownSessions);
    Optional<Section> writes =
        situation.settings().writes().filter(each -> !each.hasOption("abortonclose"));
    if (checks.isEmpty() || writes.isEmpty() || situation.proxy().isEmpty()) {
      return 0;
    }
    ProxyPlan.Connections connections = situation.proxy().get().connections();
    double connect = connections.connectTimeout().toMillis() / 1e3;
    double inter = checks.get().inter();
    double check = writes.get().timeout("check").isPresent() ? Math.min(connect, inter) : inter;
    int fall = checks.get().fall();
    return Math.min(
        (connections.retries() + 1) * connect,
        fall * check + (fall - 1) * checks.get().fastinter());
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
