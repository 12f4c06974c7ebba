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
}
