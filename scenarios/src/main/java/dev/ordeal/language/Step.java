package dev.ordeal.language;

import dev.ordeal.yaml.Position;
import java.time.Duration;
import java.util.Optional;

/**
 * One step of a scenario.
 *
 * @param verb its key in the file: {@code power-off}
 * @param text the step on one line, for progress and evidence: {@code power-off leader}
 * @param after the delay after the end of the previous step; random if {@code atLeast} and {@code
 *     atMost} differ
 * @param inBackground whether the next step begins before the operation has ended
 * @param lasting the time after which the fault is healed automatically, while later steps go on
 */
public record Step(
    Position position,
    String verb,
    String text,
    Pause after,
    boolean inBackground,
    Optional<Duration> lasting,
    StepAction action) {
  /** A time, or a range from which one is chosen at random. */
  public record Pause(Duration atLeast, Duration atMost) {
    public static final Pause NONE = new Pause(Duration.ZERO, Duration.ZERO);
  }
}
