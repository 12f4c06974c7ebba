package dev.ordeal.cli.options;

import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/** Random seeds for commands without {@code --seed}; short, since users type them. */
public final class Seeds {
  private static final int LARGEST = 1_000_000;

  private Seeds() {}

  /** From 1 to a million. */
  public static long random() {
    return 1 + new SecureRandom().nextInt(LARGEST);
  }

  /** The value of {@code --seed}, or a random seed if there is none. */
  public static long orRandom(@Nullable Long seed) {
    return seed == null ? random() : seed;
  }
}
