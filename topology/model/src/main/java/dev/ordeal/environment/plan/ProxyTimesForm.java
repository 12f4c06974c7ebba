package dev.ordeal.environment.plan;

import dev.ordeal.yaml.Field;
import dev.ordeal.yaml.Scalars;
import dev.ordeal.yaml.Values;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The keys of a proxy's times and retries, under the names that HAProxy's users know. */
final class ProxyTimesForm {
  private static final Field<Duration> INTERVAL_WHILE_CHANGING =
      time(
          "interval-while-changing",
          "The check interval while a server is about to be marked up or down (fastinter).");
  private static final Field<Duration> INTERVAL_WHILE_DOWN =
      time(
          "interval-while-down",
          "The check interval while a server is down (downinter). If unset, the reference agent"
              + " holds a check open until its node is ready.");
  private static final Field<Duration> CHECK_TIMEOUT =
      time("check-timeout", "How long a check waits for its answer.");
  private static final Field<Duration> CONNECT_TIMEOUT =
      time("connect-timeout", "How long the proxy waits for a connection to a server.");
  private static final Field<Duration> IDLE_TIMEOUT =
      time("idle-timeout", "How long a session may be idle (timeout client and timeout server).");
  private static final Field<Integer> RETRIES =
      Field.optional(
          "retries",
          Scalars.count(0, 100),
          "How often a failed connection attempt to a server is retried.");
  private static final Field<Boolean> REDISPATCH =
      Field.optional(
          "redispatch", Scalars.SWITCH, "Whether the last attempt goes to another server.");

  static final List<Field<?>> FIELDS =
      List.of(
          INTERVAL_WHILE_CHANGING,
          INTERVAL_WHILE_DOWN,
          CHECK_TIMEOUT,
          CONNECT_TIMEOUT,
          IDLE_TIMEOUT,
          RETRIES,
          REDISPATCH);

  private ProxyTimesForm() {}

  private static Field<Duration> time(String name, String about) {
    return Field.optional(
        name, Scalars.milliseconds("HAProxy", Duration.ofMillis(1), Duration.ofDays(24)), about);
  }

  static ProxyPlan.CheckTimes checkTimes(ProxyPlan.CheckTimes base, Values values) {
    return new ProxyPlan.CheckTimes(
        either(values.get(INTERVAL_WHILE_CHANGING), base.whileChanging()),
        either(values.get(INTERVAL_WHILE_DOWN), base.whileDown()),
        either(values.get(CHECK_TIMEOUT), base.timeout()));
  }

  private static Optional<Duration> either(Optional<Duration> given, Optional<Duration> base) {
    return given.or(() -> base);
  }

  static ProxyPlan.Connections connections(ProxyPlan.Connections base, Values values) {
    return new ProxyPlan.Connections(
        values.get(CONNECT_TIMEOUT, base.connectTimeout()),
        values.get(RETRIES, base.retries()),
        values.get(REDISPATCH, base.redispatch()),
        values.get(IDLE_TIMEOUT, base.idleTimeout()));
  }
}
