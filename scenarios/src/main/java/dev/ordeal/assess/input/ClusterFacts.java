package dev.ordeal.assess.input;

import java.util.Optional;

/**
 * Facts about a cluster that its configuration files need not settle. An empty value is unknown.
 *
 * @param patroniVersion such as {@code 3.3.2}
 * @param proxies the number of HAProxy instances that clients can use
 * @param watchdog whether each node has a watchdog device that Patroni can use
 * @param pooler whether the proxy leads to a pooler on each node instead of to PostgreSQL
 */
public record ClusterFacts(
    Optional<String> patroniVersion,
    Optional<Integer> postgresqlVersion,
    Optional<Integer> storeMembers,
    Optional<Integer> proxies,
    Optional<Boolean> watchdog,
    Optional<Boolean> dataChecksums,
    Optional<Boolean> pooler) {
  public static final ClusterFacts UNKNOWN =
      new ClusterFacts(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  static ClusterFacts ofWatchdog(Optional<Boolean> watchdog) {
    return new ClusterFacts(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        watchdog,
        Optional.empty(),
        Optional.empty());
  }

  /** These facts, and those of {@code other} where these are unknown. */
  public ClusterFacts or(ClusterFacts other) {
    return new ClusterFacts(
        patroniVersion.or(other::patroniVersion),
        postgresqlVersion.or(other::postgresqlVersion),
        storeMembers.or(other::storeMembers),
        proxies.or(other::proxies),
        watchdog.or(other::watchdog),
        dataChecksums.or(other::dataChecksums),
        pooler.or(other::pooler));
  }
}
