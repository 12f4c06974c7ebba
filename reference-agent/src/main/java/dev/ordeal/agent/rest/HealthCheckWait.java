package dev.ordeal.agent.rest;

import static dev.ordeal.agent.policy.model.Comparables.min;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long a health check is held open. While the proxy has the server marked as down, a failed
 * check changes nothing: the check waits until the node passes it, so that the proxy learns of a
 * new primary at once and polls rarely. All other checks are answered at once.
 *
 * <p>HAProxy sends its own view of the server with {@code http-check send-state}.
 */
final class HealthCheckWait {
  /** The header in which a proxy states how long it waits: {@code 250ms}. */
  static final String HEADER = "Ordeal-Patience";

  /** HAProxy's header: {@code DOWN; name=primary/node1; …}. */
  static final String STATE = "X-Haproxy-Server-State";

  private static final Duration MAXIMUM = Duration.ofSeconds(1);

  private HealthCheckWait() {}

  /** At most a second; zero unless the server is marked as down and a time is given. */
  static Duration of(@Nullable String state, @Nullable String patience) {
    if (state == null || patience == null || !state.startsWith("DOWN")) {
      return Duration.ZERO;
    }
    return PostgresDuration.of(patience)
        .filter(Duration::isPositive)
        .map(requested -> min(requested, MAXIMUM))
        .orElse(Duration.ZERO);
  }
}
