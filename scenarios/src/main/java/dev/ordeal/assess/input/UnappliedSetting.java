package dev.ordeal.assess.input;

import dev.ordeal.assess.failures.StandardFailure;
import java.util.List;

/**
 * A setting of the user's cluster that its copy does not have.
 *
 * @param setting as the user's file names it, such as {@code postgresql.pre_promote}
 * @param reason a clause that can follow "because"
 * @param failures those whose result depends on it; the copy cannot pass them
 */
public record UnappliedSetting(String setting, String reason, List<StandardFailure> failures) {
  public static final String WATCHDOG = "watchdog";
  static final String SYNCHRONOUS_COMMIT = "postgresql.parameters.synchronous_commit";
  static final String REWIND = "postgresql.use_pg_rewind";
  static final String STORE_SIZE = "the size of the store";
  static final String PROXIES = "the number of proxies";
  static final String CHECKSUMS = "data checksums";

  /** Whether the rules know the effect of a setting, although no copy can show it. */
  public static boolean isReviewed(String setting) {
    return List.of(WATCHDOG, SYNCHRONOUS_COMMIT, REWIND).contains(setting);
  }

  /** The setting, with the option that states it if there is one. */
  public static String withOption(String setting) {
    return setting
        + switch (setting) {
          case STORE_SIZE -> " (add --store-members N)";
          case PROXIES -> " (add --proxies N)";
          case CHECKSUMS -> " (add --data-checksums yes or no)";
          default -> "";
        };
  }
}
