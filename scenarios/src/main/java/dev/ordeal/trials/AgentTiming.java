package dev.ordeal.trials;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@code ttl}, {@code loop_wait} and {@code retry_timeout} of an agent. */
public record AgentTiming(Duration ttl, Duration loopWait, Duration retryTimeout) {
  /** Patroni's defaults. */
  public static final AgentTiming DEFAULT = ofSeconds(30, 10, 10);

  private static final String NUMBER = "(\\d{1,6}(?:\\.\\d{1,3})?)";
  private static final Pattern NUMBERS = Pattern.compile(NUMBER + "/" + NUMBER + "/" + NUMBER);

  /** The smallest times that an agent accepts, in whole seconds. */
  public static AgentTiming minimum(AgentPlan.Kind kind) {
    return switch (kind) {
      case PATRONI -> ofSeconds(20, 1, 3);
      case REFERENCE -> ofSeconds(2, 1, 1);
      case OTHER ->
          throw new IllegalArgumentException("the minimum timing of this agent is unknown");
    };
  }

  /** {@code default}, {@code minimum}, or {@code ttl/loop_wait/retry_timeout}. */
  static Optional<AgentTiming> read(
      String text, AgentPlan.Kind kind, Position place, Problems problems) {
    Matcher numbers = NUMBERS.matcher(text);
    if (text.equals("default")) {
      return Optional.of(DEFAULT);
    }
    if (text.equals("minimum")) {
      return Optional.of(minimum(kind));
    }
    if (numbers.matches()) {
      return Optional.of(new AgentTiming(time(numbers, 1), time(numbers, 2), time(numbers, 3)));
    }
    return problems.none(
        place,
        "invalid agent timing `" + text + "`",
        "use default, minimum, or ttl/loop_wait/retry_timeout in seconds, such as "
            + minimum(kind));
  }

  private static Duration time(Matcher numbers, int group) {
    return Duration.ofMillis(new BigDecimal(numbers.group(group)).movePointRight(3).longValue());
  }

  private static AgentTiming ofSeconds(int ttl, int loopWait, int retryTimeout) {
    return new AgentTiming(
        Duration.ofSeconds(ttl), Duration.ofSeconds(loopWait), Duration.ofSeconds(retryTimeout));
  }

  /** The times of a plan. */
  static AgentTiming of(AgentPlan agent) {
    return new AgentTiming(agent.timeToLive(), agent.loopWait(), agent.retryTimeout());
  }

  /** The syntax of environment files. */
  String yaml() {
    return "ttl: %dms, loop-wait: %dms, retry-timeout: %dms"
        .formatted(ttl.toMillis(), loopWait.toMillis(), retryTimeout.toMillis());
  }

  /** The syntax of the command line: {@code 20/1/3}. */
  @Override
  public String toString() {
    return seconds(ttl) + "/" + seconds(loopWait) + "/" + seconds(retryTimeout);
  }

  private static String seconds(Duration time) {
    BigDecimal seconds = BigDecimal.valueOf(time.toMillis(), 3);
    return seconds.signum() == 0 ? "0" : seconds.stripTrailingZeros().toPlainString();
  }
}
