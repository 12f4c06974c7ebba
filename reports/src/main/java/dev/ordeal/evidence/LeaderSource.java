package dev.ordeal.evidence;

import java.util.Locale;
import java.util.stream.Stream;

/**
 * Where the {@link Event.LeaderKeyChanged} events of a run come from. Only the store shows when the
 * key expired or was taken. The other sources are polled, so they report a new leader late, and
 * keep the old one while it does not answer.
 */
public enum LeaderSource {
  /** A watch on the leader key. */
  STORE,
  /** The node whose agent answers {@code /primary} with status 200. */
  AGENTS,
  /** The primary on the highest timeline. */
  SERVERS;

  /** The source that the sensor {@link Sensor#LEADER_KEY} names as its target. */
  public static LeaderSource of(Evidence evidence) {
    return evidence
        .of(Event.SensorStarted.class)
        .filter(started -> started.sensor() == Sensor.LEADER_KEY)
        .flatMap(started ->
            Stream.of(values()).filter(source -> source.target().equals(started.target())))
        .findFirst()
        .orElse(STORE);
  }

  /** The target of the sensor. */
  public String target() {
    return name().toLowerCase(Locale.ROOT);
  }
}
