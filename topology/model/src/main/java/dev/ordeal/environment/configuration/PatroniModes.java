package dev.ordeal.environment.configuration;

import java.util.Locale;
import java.util.Set;

/** The replication mode of an environment file for Patroni's {@code synchronous_mode}. */
public final class PatroniModes {
  public static final String ASYNCHRONOUS = "asynchronous";
  static final String QUORUM = "quorum";

  private static final Set<String> TRUE = Set.of("on", "true", "yes", "1");

  private PatroniModes() {}

  /**
   * @param mode the value of {@code synchronous_mode}, in upper or lower case
   * @param strict whether {@code synchronous_mode_strict} is on
   */
  public static String replication(String mode, boolean strict) {
    if (mode.toLowerCase(Locale.ROOT).equals(QUORUM)) {
      return QUORUM;
    }
    if (!isTrue(mode)) {
      return ASYNCHRONOUS;
    }
    return strict ? "strict" : "synchronous";
  }

  /** Whether {@code value} is one of YAML's words for it, or 1. */
  public static boolean isTrue(String value) {
    return TRUE.contains(value.toLowerCase(Locale.ROOT));
  }
}
