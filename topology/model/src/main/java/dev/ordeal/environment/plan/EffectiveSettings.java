package dev.ordeal.environment.plan;

import dev.ordeal.evidence.ProxyChecks;
import dev.ordeal.promises.Capability;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings in effect that decide how long a failover takes.
 *
 * @param agent empty if the agents have no such times, or did not report them
 * @param proxy empty if there is no HAProxy, or its configuration could not be read
 */
public record EffectiveSettings(Optional<AgentTimes> agent, Optional<ProxyChecks> proxy) {
  /**
   * Patroni's {@code ttl}, {@code loop_wait} and {@code retry_timeout}.
   *
   * @param fastFailover {@code fast_failover_timeout}, if reference agents have that feature on
   */
  public record AgentTimes(
      Duration timeToLive,
      Duration loopWait,
      Duration retryTimeout,
      Optional<Duration> fastFailover) {
    public AgentTimes(Duration timeToLive, Duration loopWait, Duration retryTimeout) {
      this(timeToLive, loopWait, retryTimeout, Optional.empty());
    }

    public static AgentTimes of(AgentPlan agent) {
      var times = new AgentTimes(agent.timeToLive(), agent.loopWait(), agent.retryTimeout());
      return agent.kind() == AgentPlan.Kind.REFERENCE ? times.with(agent.configuration()) : times;
    }

    /**
     * A copy after these keys of the dynamic configuration are set. Once fast failover is on it
     * counts as on, with its shortest timeout.
     */
    public AgentTimes with(Map<String, String> configuration) {
      Map<String, String> keys = new TreeMap<>(configuration);
      fastFailover.ifPresent(known -> {
        keys.put(FastFailoverSetting.NAME, "on");
        keys.putIfAbsent(FastFailoverSetting.TIMEOUT, known.toMillis() + "ms");
      });
      Optional<Duration> shortest =
          Stream.concat(fastFailover.stream(), FastFailoverSetting.timeout(keys).stream())
              .min(Duration::compareTo);
      return new AgentTimes(timeToLive, loopWait, retryTimeout, shortest);
    }
  }

  /** The settings that {@code plan} prescribes. A Compose project has its own, so none for it. */
  public static EffectiveSettings of(EnvironmentPlan plan) {
    return of(plan, plan.security());
  }

  /** The same with {@code security} in place of the plan's. */
  public static EffectiveSettings of(EnvironmentPlan plan, ConnectionSecurity security) {
    if (!plan.offers(Capability.MANAGED_SETTINGS)) {
      return new EffectiveSettings(Optional.empty(), Optional.empty());
    }
    return new EffectiveSettings(
        Optional.of(AgentTimes.of(plan.agent())),
        plan.route().proxies().stream().findFirst().map(proxy -> checks(proxy, security)));
  }

  private static ProxyChecks checks(ProxyPlan proxy, ConnectionSecurity security) {
    return new ProxyChecks(
        seconds(proxy.checkIntervalWhileUp(security)),
        seconds(proxy.checkIntervalWhileChanging()),
        seconds(proxy.checkIntervalWhileDown()),
        proxy.rise(),
        proxy.fall(),
        proxy.shutdownSessions());
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }
}
