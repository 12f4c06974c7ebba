package dev.ordeal.agent.policy.model;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster-wide configuration in effect on this node: key {@code config} after defaults, minimum
 * values and the timing rule.
 *
 * @param maximumTimelinesHistory maximum lines in {@code history}; 0 for all
 * @param standbyCluster set if this is a standby cluster
 */
public record DynamicSettings(
    Timing timing,
    Failover failover,
    SynchronousReplication synchronous,
    boolean failsafeMode,
    boolean paused,
    Slots slots,
    Rewind rewind,
    int maximumTimelinesHistory,
    Postgresql postgresql,
    Optional<StandbyCluster> standbyCluster) {

  /**
   * The times that bound a lease and the cycles under it.
   *
   * @param timeToLive {@code ttl} of the lease; 2 s or more, where Patroni's minimum is 20 s
   * @param loopWait the longest sleep between two cycles
   * @param retryTimeout the deadline of one operation of the store
   */
  public record Timing(Duration timeToLive, Duration loopWait, Duration retryTimeout) {}

  /**
   * When the leader is replaced, and by which members.
   *
   * @param maximumLag bytes that a candidate may lag the last published position
   * @param checkTimeline whether a candidate has to be on the newest timeline
   * @param primaryStartTimeout how long a crashed or starting primary keeps the key; zero: fail
   *     over at once
   * @param primaryStopTimeout in synchronous mode, limit of a stop before SIGKILL
   * @param fastTimeout {@code fast_failover_timeout}; empty while {@code fast_failover} is off
   * @param healthTimeout {@code primary_health_timeout}, if set; see {@link Impairment#timeout}
   */
  public record Failover(
      long maximumLag,
      boolean checkTimeline,
      Duration primaryStartTimeout,
      Optional<Duration> primaryStopTimeout,
      Optional<Duration> fastTimeout,
      Optional<Duration> healthTimeout) {}

  /**
   * Synchronous replication.
   *
   * @param strict whether writes wait while there is no synchronous standby
   * @param nodeCount wanted synchronous standbys, 1 or more
   * @param maximumLag bytes; a synchronous standby that lags more is replaced; -1 for never
   */
  public record SynchronousReplication(
      SynchronousMode mode, boolean strict, int nodeCount, long maximumLag) {}

  /**
   * Replication slots.
   *
   * @param used whether replicas stream through slots
   * @param permanent name → type, database, plugin and the like
   * @param ignored matchers of slots that the agent leaves alone
   * @param memberTtl how long the slot of an absent member is kept
   */
  public record Slots(
      boolean used,
      Map<String, Map<String, Object>> permanent,
      List<Map<String, Object>> ignored,
      Duration memberTtl) {
    public Slots {
      permanent = Collections.unmodifiableMap(new LinkedHashMap<>(permanent));
      ignored = List.copyOf(ignored);
    }
  }

  /**
   * What happens to a data directory that has diverged from the leader's.
   *
   * @param used whether pg_rewind is tried
   * @param removeDataOnFailure whether the data directory is copied again if pg_rewind fails
   * @param removeDataOnDivergedTimelines the same where pg_rewind cannot be used
   */
  public record Rewind(
      boolean used, boolean removeDataOnFailure, boolean removeDataOnDivergedTimelines) {
    public boolean mayRemoveData() {
      return (used && removeDataOnFailure) || removeDataOnDivergedTimelines;
    }
  }

  /**
   * The configuration of the servers.
   *
   * @param parameters of PostgreSQL, by name
   * @param hba lines of {@code pg_hba.conf}; empty leaves the file unchanged
   * @param ident lines of {@code pg_ident.conf}; empty leaves the file unchanged
   */
  public record Postgresql(
      SortedMap<String, String> parameters,
      SortedMap<String, String> recoveryParameters,
      List<String> hba,
      List<String> ident) {
    public Postgresql {
      parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
      recoveryParameters = Collections.unmodifiableSortedMap(new TreeMap<>(recoveryParameters));
      hba = List.copyOf(hba);
      ident = List.copyOf(ident);
    }
  }

  /**
   * The remote cluster that this standby cluster follows, {@code standby_cluster}.
   *
   * @param host one or several, comma-separated
   * @param createReplicaMethods how its first node is copied; empty for pg_basebackup
   */
  public record StandbyCluster(
      Optional<String> host,
      Optional<Integer> port,
      Optional<String> primarySlotName,
      SortedMap<String, String> recoveryParameters,
      List<String> createReplicaMethods) {}

  public static final DynamicSettings DEFAULTS =
      new DynamicSettings(
          new Timing(Duration.ofSeconds(30), Duration.ofSeconds(10), Duration.ofSeconds(10)),
          new Failover(
              1_048_576,
              false,
              Duration.ofSeconds(300),
              Optional.empty(),
              Optional.empty(),
              Optional.empty()),
          new SynchronousReplication(SynchronousMode.OFF, false, 1, -1),
          false,
          false,
          new Slots(true, Map.of(), List.of(), Duration.ofMinutes(30)),
          new Rewind(false, false, false),
          0,
          new Postgresql(new TreeMap<>(), new TreeMap<>(), List.of(), List.of()),
          Optional.empty());

  /** Whether a primary archives its WAL. */
  public boolean isArchiving() {
    return !postgresql.parameters().getOrDefault("archive_mode", "off").equals("off")
        && !postgresql.parameters().getOrDefault("archive_command", "").isEmpty();
  }

  /** Whether a replica can also restore WAL from an archive. */
  public boolean hasArchive() {
    return !postgresql.recoveryParameters().getOrDefault("restore_command", "").isEmpty();
  }

  /**
   * The permanent logical slots, by name, with {@code database} and {@code plugin}. A standby
   * cluster has none: its WAL comes from another cluster.
   */
  public SortedMap<String, Map<String, Object>> logicalSlots() {
    SortedMap<String, Map<String, Object>> logical = new TreeMap<>();
    if (slots.used() && standbyCluster.isEmpty()) {
      slots
          .permanent()
          .forEach((name, slot) -> {
            boolean isHere = slot.getOrDefault("cluster_type", "primary").equals("primary");
            if (isHere && "logical".equals(slot.get("type"))) {
              logical.put(name, slot);
            }
          });
    }
    return logical;
  }

  DynamicSettings withMode(SynchronousMode mode) {
    return new DynamicSettings(
        timing,
        failover,
        new SynchronousReplication(
            mode, synchronous.strict(), synchronous.nodeCount(), synchronous.maximumLag()),
        failsafeMode,
        paused,
        slots,
        rewind,
        maximumTimelinesHistory,
        postgresql,
        standbyCluster);
  }

  /** A copy with an empty {@code restore_command}. */
  public DynamicSettings withoutArchive() {
    SortedMap<String, String> recovery = new TreeMap<>(postgresql.recoveryParameters());
    recovery.put("restore_command", "");
    return new DynamicSettings(
        timing,
        failover,
        synchronous,
        failsafeMode,
        paused,
        slots,
        rewind,
        maximumTimelinesHistory,
        new Postgresql(postgresql.parameters(), recovery, postgresql.hba(), postgresql.ident()),
        standbyCluster);
  }

  public boolean isSynchronous() {
    return synchronous.mode() != SynchronousMode.OFF;
  }

  public boolean isQuorum() {
    return synchronous.mode() == SynchronousMode.QUORUM;
  }
}
