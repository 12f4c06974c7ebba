package dev.ordeal.calibration;

import dev.ordeal.containers.engine.MemberContainer;
import dev.ordeal.environment.running.FaultUnavailable;
import dev.ordeal.live.machine.ExecAnswer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/**
 * Suspends the proxy's process for a known time: one command inside the container sends SIGSTOP,
 * waits, sends SIGCONT and measures the time, so that no latency of the engine is included.
 */
final class ProxyStop {
  private static final Duration ENGINE_LIMIT = Duration.ofSeconds(20);
  private static final String USER = "haproxy";

  /**
   * How long the proxy was suspended, by the container's clock.
   *
   * @param end on the system's clock
   */
  record Stop(Duration length, Instant end) {}

  /**
   * How long the command waits before and after the stop: its start and its end keep the engine
   * busy, which would delay the last answers before the stop and the first ones after it.
   */
  private static final Duration MARGIN = Duration.ofMillis(300);

  /**
   * Prints when the suspension began and ended, in microseconds since 1970. It waits by reading
   * from an empty pipe, because {@code sleep} would have to start another process.
   */
  private static final String SCRIPT =
      """
      for file in /proc/[0-9]*/comm; do
        read -r name 2>/dev/null <"$file" || continue
        [[ $name == haproxy ]] && pid=${file//[!0-9]/}
      done
      [[ -n $pid ]] || { echo 'no haproxy runs' >&2; exit 3; }
      exec {nothing}<> <(:)
      read -r -t "$2" -u "$nothing"
      kill -STOP "$pid" || exit 4
      from=${EPOCHREALTIME/[!0-9]/}
      read -r -t "$1" -u "$nothing"
      to=${EPOCHREALTIME/[!0-9]/}
      kill -CONT "$pid" || exit 5
      read -r -t "$2" -u "$nothing"
      echo "$from $to"
      """;

  private ProxyStop() {}

  /**
   * Returns shortly after the proxy was resumed.
   *
   * @throws FaultUnavailable when it could not be stopped
   */
  static Stop of(MemberContainer proxy, Duration time) throws FaultUnavailable {
    ExecAnswer answer =
        proxy.exec(
            USER,
            time.plus(MARGIN.multipliedBy(2)).plus(ENGINE_LIMIT),
            "bash",
            "-c",
            SCRIPT,
            "stop",
            seconds(time),
            seconds(MARGIN));
    if (!answer.ok()) {
      throw new FaultUnavailable("could not pause the proxy: " + answer.describe());
    }
    String[] instants = answer.output().strip().split(" ", -1);
    Instant end = instant(instants[1]);
    return new Stop(Duration.between(instant(instants[0]), end), end);
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.3f", time.toMillis() / 1000.0);
  }

  private static Instant instant(String microseconds) {
    return Instant.EPOCH.plus(Long.parseLong(microseconds), ChronoUnit.MICROS);
  }
}
