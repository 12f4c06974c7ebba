package dev.ordeal.live.discovery;

import java.time.Duration;
import java.util.Optional;

/**
 * A reason why the discovery of a cluster cannot finish yet, such as a service that is still
 * starting.
 *
 * @param reason identifies it from one look to the next
 * @param patience how long it may last
 * @param fatal whether the project is refused after that time; otherwise the survey goes on
 * @param advice the hint of the refusal, or the note that the result gets; may be empty
 * @param service the one whose log may explain it
 */
record Obstacle(
    String reason, Duration patience, boolean fatal, String advice, Optional<String> service) {
  /** Longer than any survey. */
  private static final Duration UNLIMITED = Duration.ofDays(1);

  /** A normal step of a start, which only the deadline of the survey limits. */
  static Obstacle step(String reason) {
    return refusal(reason, UNLIMITED, "");
  }

  /** Makes the project unsupported if it lasts. */
  static Obstacle refusal(String reason, Duration patience, String hint) {
    return new Obstacle(reason, patience, true, hint, Optional.empty());
  }

  /** A sign that the picture may be incomplete; if it lasts, the result gets {@code note}. */
  static Obstacle doubt(String reason, Duration patience, String note) {
    return new Obstacle(reason, patience, false, note, Optional.empty());
  }

  Obstacle withLogOf(SeenService source) {
    return new Obstacle(reason, patience, fatal, advice, Optional.of(source.name()));
  }
}
