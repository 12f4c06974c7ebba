package dev.ordeal.assess.failures;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EffectiveSettings;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.evidence.ProxyChecks;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that decide how long an outage can last, in seconds.
 *
 * @param checks empty without HAProxy, or if they are unknown
 */
public record Timings(
    double ttl, double loopWait, double retryTimeout, Optional<ProxyChecks> checks) {
  /**
   * For the election, in which Patroni waits 2 s for a silent member, and for the promotion of an
   * idle server.
   */
  public static final double TAKEOVER = 3;

  public static Timings of(EnvironmentPlan plan) {
    AgentPlan agent = plan.agent();
    return new Timings(
        agent.timeToLive().toMillis() / 1e3,
        agent.loopWait().toMillis() / 1e3,
        agent.retryTimeout().toMillis() / 1e3,
        EffectiveSettings.of(plan).proxy());
  }

  /** With the values that differ in {@code dynamic}, a map of Patroni's settings. */
  public Timings with(Map<String, Double> dynamic, Optional<ProxyChecks> observed) {
    return new Timings(
        dynamic.getOrDefault("ttl", ttl),
        dynamic.getOrDefault("loop_wait", loopWait),
        dynamic.getOrDefault("retry_timeout", retryTimeout),
        observed.or(() -> checks));
  }

  /** The longest time until the proxy uses a new primary. */
  public double rise() {
    return checks.map(each -> each.downinter() + (each.rise() - 1) * each.fastinter()).orElse(0.0);
  }

  /** The longest time until the proxy gives up a silent server, whose checks time out. */
  public double fall() {
    return checks
        .map(each ->
            each.fall() * each.inter() + each.inter() + (each.fall() - 1) * each.fastinter())
        .orElse(0.0);
  }

  /** The longest outage after the loss of the primary. */
  public double failover() {
    return Math.max(ttl + loopWait + TAKEOVER + rise(), fall());
  }

  /**
   * By how much two runs of one failure can differ: the fault and the takeover each meet a cycle at
   * a random time.
   */
  public double spread() {
    return 2 * loopWait + TAKEOVER + checks.map(ProxyChecks::downinter).orElse(0.0);
  }

  /** Empty if the settings give no bound. */
  public Optional<Double> worstCase(StandardFailure failure, CommitMode mode) {
    // The proxy finds the new primary while that waits for a standby.
    double resumption = TAKEOVER + Math.max(rise(), mode.delaysFirstCommit() ? loopWait : 0);
    return switch (failure) {
      case POWER_LOSS, LAGGING_REPLICATION, ISOLATED_PRIMARY, FROZEN_AGENT ->
          Optional.of(Math.max(ttl + loopWait + resumption, fall()));
      // One cycle to notice the crash, and one to promote the restarted server.
      case SERVER_CRASH -> Optional.of(2 * loopWait + resumption);
      case SWITCHOVER -> Optional.of(loopWait + resumption);
      case REPLICA_LOSS ->
          Optional.of(ttl + loopWait + TAKEOVER).filter(_ -> mode.waitsForOneStandby());
      default -> Optional.empty();
    };
  }

  /** {@code 20 s} or {@code 3.4 s} */
  public static String text(double seconds) {
    return String.format(Locale.ROOT, "%.1f s", seconds).replace(".0 ", " ");
  }
}
