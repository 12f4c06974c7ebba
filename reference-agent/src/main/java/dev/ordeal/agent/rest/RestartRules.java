package dev.ordeal.agent.rest;

import dev.ordeal.agent.policy.model.MemberRole;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Parses and validates the body of {@code POST /restart}. */
final class RestartRules {
  private static final Set<String> ROLES =
      Set.of(
          MemberRole.PRIMARY.text(), MemberRole.STANDBY_LEADER.text(), MemberRole.REPLICA.text());
  private static final Pattern NUMBERS = Pattern.compile("[0-9]{1,4}(\\.[0-9]{1,4})*");
  private static final Pattern VERSION =
      Pattern.compile("[0-9]{2,4}\\.[0-9]{1,4}(\\.[0-9]{1,4})?|[0-9]\\.[0-9]{1,4}\\.[0-9]{1,4}");

  private RestartRules() {}

  /**
   * A valid request: restart if all filters match.
   *
   * @param at empty for now; otherwise the filters include the timeout in seconds, if any
   */
  record Restart(Optional<Instant> at, Map<String, Object> filters, Optional<Duration> timeout) {}

  static Restart read(Map<String, Object> body, boolean paused, Instant now) {
    if (paused && body.containsKey("schedule")) {
      throw new RequestRejected(500, "Can't schedule restart in the paused state");
    }
    Map<String, Object> filters = new LinkedHashMap<>();
    Optional<Instant> at = Optional.empty();
    Optional<Duration> timeout = Optional.empty();
    for (Map.Entry<String, Object> entry : body.entrySet()) {
      Object value = entry.getValue();
      switch (entry.getKey()) {
        case "schedule" -> at = Optional.of(ScheduleText.parse(value, "restart", now));
        case "role" -> {
          if (!ROLES.contains(String.valueOf(value))) {
            throw new RequestRejected(
                400, "PostgreSQL role should be either primary, standby_leader, or replica");
          }
          filters.put("role", value);
        }
        case "postgres_version" -> {
          String version = String.valueOf(value);
          if (!NUMBERS.matcher(version).matches()) {
            throw new RequestRejected(400, "Invalid PostgreSQL version: " + version);
          }
          if (!VERSION.matcher(version).matches()) {
            throw new RequestRejected(
                400, "Invalid PostgreSQL version format: X.Y or X.Y.Z is accepted: " + version);
          }
          filters.put("postgres_version", version);
        }
        case "timeout" -> {
          timeout = PostgresDuration.of(value).filter(time -> time.toSeconds() > 0);
          if (timeout.isEmpty()) {
            throw new RequestRejected(400, "Timeout should be a positive number of seconds");
          }
        }
        case "restart_pending" -> filters.put("restart_pending", true);
        default -> {
          throw new RequestRejected(
              400, "Unknown filter for the scheduled restart: " + entry.getKey());
        }
      }
    }
    if (at.isPresent()) {
      timeout.ifPresent(limit -> filters.put("timeout", limit.toSeconds()));
    }
    return new Restart(at, filters, timeout);
  }
}
