package dev.ordeal.contracts;

import dev.ordeal.world.RealWorld;
import dev.ordeal.world.World;
import java.time.Duration;

/**
 * The upper time bounds of a contract apply as stated in virtual time. On a real clock they only
 * detect a hang, because a busy machine can delay anything.
 */
public final class Lateness {
  private Lateness() {}

  /** What to add to an upper bound in {@code world}. */
  public static Duration in(World world) {
    return world instanceof RealWorld ? Duration.ofSeconds(20) : Duration.ZERO;
  }
}
