package dev.ordeal.environment.plan;

import dev.ordeal.environment.SynchronousCommit;
import dev.ordeal.world.DurationText;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The reference agent's {@code fast_failover}, read independently of the agent that it judges. */
public final class FastFailoverSetting {
  public static final String NAME = "fast_failover";
  public static final String TIMEOUT = "fast_failover_timeout";

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMillis(400);

  /** The agent raises a shorter timeout to this one. */
  private static final Duration LEAST_TIMEOUT = Duration.ofMillis(100);

  private static final Set<String> ON = Set.of("true", "on", "yes", "1");

  private FastFailoverSetting() {}

  /**
   * Empty while it is off.
   *
   * @param configuration values as scalars of YAML or JSON
   */
  public static Optional<Duration> timeout(Map<String, String> configuration) {
    return text(configuration, NAME)
        .filter(ON::contains)
        .map(_ ->
            text(configuration, TIMEOUT)
                .flatMap(FastFailoverSetting::duration)
                .orElse(DEFAULT_TIMEOUT))
        .map(timeout -> timeout.compareTo(LEAST_TIMEOUT) < 0 ? LEAST_TIMEOUT : timeout);
  }

  private static Optional<Duration> duration(String text) {
    return Quantity.duration(text.matches("[0-9.]+") ? text + "s" : text);
  }

  /** Notes a timeout that the agent would not take as it is probably meant. */
  public static void noteTimeout(Map<String, String> configuration, Problems problems) {
    Optional<String> text = text(configuration, TIMEOUT);
    Optional<Duration> written = text.flatMap(FastFailoverSetting::duration);
    if (written.isEmpty()) {
      return;
    }
    if (written.get().compareTo(LEAST_TIMEOUT) < 0) {
      problems.note(
          "`"
              + TIMEOUT
              + "` is below its minimum, so the agent uses "
              + DurationText.of(LEAST_TIMEOUT));
    } else if (text.orElseThrow().matches("[0-9]{2,}")) {
      problems.note("`" + TIMEOUT + "` has no unit, so it means " + text.get() + " seconds");
    }
  }

  /** Why the lease would decide although {@code plan} starts with the setting on. */
  public static Optional<String> obstacle(EnvironmentPlan plan) {
    Optional<Duration> timeout = timeout(plan.agent().configuration());
    if (timeout.isEmpty()) {
      return Optional.empty();
    }
    if (plan.nodes().stream()
        .anyMatch(node -> plan.agent().kindOf(node) != AgentPlan.Kind.REFERENCE)) {
      return Optional.of("it needs the reference agent on every node");
    }
    if (plan.store().kind() != StoreKind.ETCD) {
      return Optional.of("it needs etcd");
    }
    if (timeout.get().compareTo(plan.agent().timeToLive()) >= 0) {
      return Optional.of("it needs a `" + TIMEOUT + "` below `ttl`");
    }
    if (plan.nodes().stream().filter(plan.agent()::canBePromoted).count() < 2) {
      return Optional.of("it needs a standby that may be promoted");
    }
    if (plan.nodes().stream().noneMatch(plan.agent()::canBeSynchronous)) {
      return Optional.of("it needs a standby that may be synchronous");
    }
    if (!SynchronousCommit.in(plan.parameters()).waitsForStandbys()) {
      return Optional.of("it needs a `synchronous_commit` that waits for standbys");
    }
    return plan.replication().mode() == Replication.Mode.ASYNCHRONOUS
        ? Optional.of("it needs synchronous or quorum replication")
        : Optional.empty();
  }

  private static Optional<String> text(Map<String, String> configuration, String key) {
    return Optional.ofNullable(configuration.get(key))
        .map(value -> String.valueOf(DynamicConfiguration.scalar(value)).toLowerCase(Locale.ROOT));
  }
}
