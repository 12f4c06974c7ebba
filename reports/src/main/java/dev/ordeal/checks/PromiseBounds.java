package dev.ordeal.checks;

import dev.ordeal.world.DurationText;
import java.time.Duration;

/** Validates the bounds of promises; throws {@link IllegalArgumentException} for invalid ones. */
final class PromiseBounds {
  private PromiseBounds() {}

  static void positive(String promise, Duration bound) {
    if (bound.isNegative() || bound.isZero()) {
      throw new IllegalArgumentException(
          promise + ": expected a duration greater than zero, not " + DurationText.of(bound));
    }
  }

  static void notNegative(String promise, Duration bound) {
    if (bound.isNegative()) {
      throw new IllegalArgumentException(
          promise + ": expected a duration of zero or more, not " + DurationText.of(bound));
    }
  }

  static void atLeast(String promise, long bound, long least) {
    if (bound < least) {
      throw new IllegalArgumentException(
          promise + ": expected a number of at least " + least + ", not " + bound);
    }
  }

  static void fraction(String promise, double bound) {
    if (!(bound >= 0 && bound <= 1)) {
      throw new IllegalArgumentException(promise + ": expected a share from 0 to 1, not " + bound);
    }
  }

  static void range(String promise, long atLeast, long atMost) {
    if (atLeast < 0 || atLeast > atMost) {
      throw new IllegalArgumentException(
          promise
              + ": expected a range with 0 <= at-least <= at-most, not "
              + atLeast
              + " to "
              + atMost);
    }
  }
}
