package dev.ordeal.agent.configuration;

import dev.ordeal.agent.configuration.values.Section;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Section {@code watchdog}.
 *
 * @param safetyMargin how long before the end of the lease the device fires; empty means half the
 *     time to live
 * @param testing whether the device is a plain file that records the commands for a device
 */
public record WatchdogSection(
    Mode mode, Path device, Optional<Duration> safetyMargin, boolean testing) {

  private static final Duration LEAST_TIMEOUT = Duration.ofSeconds(1);

  /** Whether the device is used: never, if available, or required for the leader. */
  public enum Mode {
    OFF,
    AUTOMATIC,
    REQUIRED
  }

  /** The timeout of the device under a lease of this length; the device counts whole seconds. */
  public Duration timeout(Duration timeToLive) {
    Duration exact = safetyMargin.map(timeToLive::minus).orElseGet(() -> timeToLive.dividedBy(2));
    return exact.truncatedTo(ChronoUnit.SECONDS);
  }

  /** Why the device cannot work with these times; empty if it can. */
  public Optional<String> against(Duration timeToLive, Duration loopWait) {
    Duration timeout = timeout(timeToLive);
    if (timeout.compareTo(LEAST_TIMEOUT) < 0) {
      return Optional.of(
          "safety_margin (%s) leaves less than 1 s of ttl (%s); lower safety_margin"
              .formatted(
                  safetyMargin.map(margin -> margin.toSeconds() + " s").orElse("half the ttl"),
                  timeToLive.toSeconds() + " s"));
    }
    return timeout.compareTo(loopWait) < 0
        ? Optional.of(
            "ttl minus safety_margin (%d s) is less than loop_wait (%d s); raise ttl"
                .formatted(timeout.toSeconds(), loopWait.toSeconds()))
        : Optional.empty();
  }

  /** Why the device cannot be opened, as far as can be checked without opening it. */
  public Optional<String> unusable() {
    if (!Files.exists(device)) {
      return Optional.of("the device does not exist");
    }
    return Files.isWritable(device) ? Optional.empty() : Optional.of("the device is not writable");
  }

  static WatchdogSection of(Section section) {
    long margin = section.whole("safety_margin", 5, -1, 86_400);
    // YAML reads a plain `off` as a boolean.
    Mode mode =
        switch (section.word("mode", "automatic", List.of("off", "automatic", "required"))) {
          case "off" -> Mode.OFF;
          case "required" -> Mode.REQUIRED;
          default -> Mode.AUTOMATIC;
        };
    return new WatchdogSection(
        mode,
        section.path("device").orElse(Path.of("/dev/watchdog")),
        margin < 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(margin)),
        section.word("driver", "default", List.of("default", "testing")).equals("testing"));
  }
}
