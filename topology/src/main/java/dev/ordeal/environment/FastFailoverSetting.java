package dev.ordeal.environment;

import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The reference agent's {@code fast_failover} in a dynamic configuration. */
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
                .flatMap(text -> Quantity.duration(text.matches("[0-9.]+") ? text + "s" : text))
                .orElse(DEFAULT_TIMEOUT))
        .map(timeout -> timeout.compareTo(LEAST_TIMEOUT) < 0 ? LEAST_TIMEOUT : timeout);
  }

  private static Optional<String> text(Map<String, String> configuration, String key) {
    return Optional.ofNullable(configuration.get(key))
        .map(value -> String.valueOf(DynamicConfiguration.scalar(value)).toLowerCase(Locale.ROOT));
  }
}
