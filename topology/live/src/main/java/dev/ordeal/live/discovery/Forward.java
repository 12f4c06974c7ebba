package dev.ordeal.live.discovery;

import dev.ordeal.environment.plan.ProxyPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Where the configuration of a proxy or pooler sends the sessions of one port.
 *
 * @param database the name that clients must ask for; empty for any
 * @param targets those that are services of the project
 * @param floating whether a target is a virtual address or a name that no service has
 * @param settling how long its health checks may take to notice a change
 * @param balance empty if it is not one that Ordeal knows
 */
record Forward(
    int port,
    Optional<String> database,
    List<TargetPort> targets,
    boolean floating,
    Selection selection,
    Duration settling,
    Optional<ProxyPlan.Balance> balance) {
  /** Which servers its health checks are written to select. */
  enum Selection {
    PRIMARY,
    REPLICAS,
    /** Replicas, and the primary as well or in their absence. */
    REPLICAS_OR_PRIMARY,
    /** There are no checks, or they do not show it. */
    UNKNOWN
  }

  /** That of a pooler, which checks nothing. */
  static Forward ofPooler(
      int port, Optional<String> database, List<TargetPort> targets, boolean floating) {
    return new Forward(
        port, database, targets, floating, Selection.UNKNOWN, Duration.ZERO, Optional.empty());
  }
}
