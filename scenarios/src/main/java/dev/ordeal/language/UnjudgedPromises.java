package dev.ordeal.language;

import dev.ordeal.environment.plan.ClientRoute;
import dev.ordeal.environment.plan.EnvironmentPlan;
import java.util.List;
import java.util.Optional;

/**
 * Promises that have no meaning on an environment's route. They are left out of every scenario,
 * with a note.
 *
 * @param reason a statement about the route
 * @param hint how to have them judged
 */
public record UnjudgedPromises(List<String> names, String reason, String hint) {
  private static final String MISROUTED = "reads-misrouted";
  private static final String BALANCED = "reads-balanced";
  private static final String ANOTHER = "choose another scenario or environment";

  /** The promises that need reads. */
  static final List<String> OF_READS =
      List.of(
          MISROUTED, BALANCED, "replica-reads-never-go-back", "reads-distributed", "reads-stale");

  public UnjudgedPromises {
    names = List.copyOf(names);
  }

  /** Empty if every promise can be judged. */
  public static Optional<UnjudgedPromises> in(EnvironmentPlan plan) {
    if (!plan.takesReads()) {
      return of(
          OF_READS,
          "the proxy has no read port",
          "set `ports: { reads: ... }` in the environment if the proxy has one");
    }
    if (plan.route() instanceof ClientRoute.Direct) {
      return of(List.of(MISROUTED, BALANCED), "no proxy routes the reads", ANOTHER);
    }
    if (plan.readsIncludePrimary()) {
      return of(List.of(BALANCED), "reads are meant to reach the primary too", ANOTHER);
    }
    if (plan.route().balance().isEmpty()) {
      return of(
          List.of(BALANCED),
          "it is unknown how the route balances reads",
          "set `proxy: { balance: ... }` in the environment if it balances connections");
    }
    return Optional.empty();
  }

  private static Optional<UnjudgedPromises> of(List<String> names, String reason, String hint) {
    return Optional.of(new UnjudgedPromises(names, reason, hint));
  }

  /** The line for the user. */
  public String note() {
    String what = names.equals(OF_READS) ? "promises about reads" : String.join(" and ", names);
    return "%s, so %s %s not judged".formatted(reason, what, names.size() == 1 ? "is" : "are");
  }
}
