package dev.ordeal.environment.configuration;

import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Imports the numbers of Patroni's dynamic configuration, with the values that Patroni uses. */
final class PatroniNumbers {
  private static final long USUAL_LAG = 1048576;

  private final PatroniFile file;
  private final WrittenEnvironment environment;
  private final ImportedSettings result;
  private final Problems problems;

  PatroniNumbers(
      PatroniFile file,
      WrittenEnvironment environment,
      ImportedSettings result,
      Problems problems) {
    this.file = file;
    this.environment = environment;
    this.result = result;
    this.problems = problems;
  }

  /** The reference agent has lower minimums, so its times are not adjusted. */
  void takeTimes() {
    long ttl = seconds("agent.ttl", "ttl", PatroniTimes.USUAL.ttl());
    long loopWait = seconds("agent.loop-wait", "loop_wait", PatroniTimes.USUAL.loopWait());
    long retryTimeout =
        seconds("agent.retry-timeout", "retry_timeout", PatroniTimes.USUAL.retryTimeout());
    boolean runsPatroni =
        !environment.text("agent.kind").equals(Optional.of("reference"))
            || !environment.keysOf("agent.except").isEmpty();
    PatroniTimes used =
        runsPatroni
            ? PatroniTimes.adjusted(ttl, loopWait, retryTimeout)
            : new PatroniTimes(ttl, loopWait, retryTimeout);
    takeTime("agent.ttl", "ttl", ttl, used.ttl());
    takeTime("agent.loop-wait", "loop_wait", loopWait, used.loopWait());
    takeTime("agent.retry-timeout", "retry_timeout", retryTimeout, used.retryTimeout());
  }

  private long seconds(String path, String key, long usual) {
    return environment.sets(path)
        ? environment.text(path).flatMap(Quantity::duration).map(Duration::toSeconds).orElse(usual)
        : number(key, usual);
  }

  private void takeTime(String path, String key, long written, long used) {
    result.take(path, position(key), used + "s", key + " " + used);
    if (used != written && !environment.sets(path)) {
      result.interpret(
          "adjusted as Patroni does", List.of("%s from %d to %d".formatted(key, written, used)));
    }
  }

  void takeLag() {
    String key = "maximum_lag_on_failover";
    String path = "replication.maximum-lag-on-failover";
    if (!environment.sets(path)) {
      long lag = Math.max(0, numberOrUsual(key, USUAL_LAG));
      result.take(path, position(key), lag + "B", key + " " + lag);
    }
  }

  /** For the settings of which Patroni ignores a value that is not a number. */
  long numberOrUsual(String key, long usual) {
    Optional<Long> number = file.number(key, usual);
    if (number.isEmpty()) {
      String text = file.setting(key).orElse("its value");
      result.interpret(
          "adjusted as Patroni does",
          List.of(
              "%s from %s to %d (it takes %s)"
                  .formatted(
                      key,
                      text,
                      usual,
                      text.matches("\\d+ ?[A-Za-z]+") ? "no unit" : "only a number")));
    }
    return number.orElse(usual);
  }

  /** The number under {@code key}, without its fraction; {@code usual} if there is none. */
  private long number(String key, long usual) {
    Optional<Long> number = file.number(key, usual);
    if (number.isEmpty()) {
      problems.add(
          position(key),
          "expected a whole number for `" + key + "`",
          "use a value such as " + usual);
    }
    return number.orElse(usual);
  }

  /** The position of the value, or of the mapping that lacks it. */
  Position position(String key) {
    return file.dynamic().at(key).orElse(file.dynamic()).position();
  }
}
