package dev.ordeal.agent.policy;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.DynamicSettings.Failover;
import dev.ordeal.agent.policy.model.DynamicSettings.Postgresql;
import dev.ordeal.agent.policy.model.DynamicSettings.Rewind;
import dev.ordeal.agent.policy.model.DynamicSettings.StandbyCluster;
import dev.ordeal.agent.policy.model.DynamicSettings.SynchronousReplication;
import dev.ordeal.agent.policy.model.DynamicSettings.Timing;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Settings for tests: the defaults, except for the given values. */
public final class Settings {
  private static final DynamicSettings DEFAULTS = DynamicSettings.DEFAULTS;

  private Timing timing = DEFAULTS.timing();
  private Failover failover = DEFAULTS.failover();
  private SynchronousReplication synchronous = DEFAULTS.synchronous();
  private Rewind rewind = new Rewind(true, false, false);
  private boolean failsafe;
  private boolean paused;
  private Postgresql postgresql = DEFAULTS.postgresql();
  private Optional<StandbyCluster> standbyCluster = Optional.empty();

  private Settings() {}

  public static DynamicSettings synchronous(SynchronousMode mode, boolean strict, int count) {
    var settings = new Settings();
    settings.synchronous = new SynchronousReplication(mode, strict, count, -1);
    return settings.made();
  }

  /** A synchronous standby that lags by more than {@code lag} is replaced. */
  public static DynamicSettings replacing(long lag, String synchronousCommit) {
    var settings = new Settings();
    settings.synchronous = new SynchronousReplication(SynchronousMode.ON, false, 1, lag);
    settings.postgresql = postgresql(Map.of("synchronous_commit", synchronousCommit), Map.of());
    return settings.made();
  }

  /** Quorum mode with this {@code ttl} and these parameters. */
  public static DynamicSettings quorum(Duration timeToLive, Map<String, String> parameters) {
    var settings = new Settings();
    settings.synchronous = new SynchronousReplication(SynchronousMode.QUORUM, false, 1, -1);
    settings.timing = timed(timeToLive, DEFAULTS.timing().loopWait()).timing();
    settings.postgresql = postgresql(parameters, Map.of());
    return settings.made();
  }

  private static Postgresql postgresql(
      Map<String, String> parameters, Map<String, String> recoveryParameters) {
    return new Postgresql(
        new TreeMap<>(parameters), new TreeMap<>(recoveryParameters), List.of(), List.of());
  }

  public static DynamicSettings rewinding(Rewind rewind) {
    var settings = new Settings();
    settings.rewind = rewind;
    return settings.made();
  }

  public static DynamicSettings paused() {
    var settings = new Settings();
    settings.paused = true;
    return settings.made();
  }

  public static DynamicSettings paused(SynchronousMode mode) {
    var settings = new Settings();
    settings.paused = true;
    settings.synchronous = synchronous(mode, false, 1).synchronous();
    return settings.made();
  }

  public static DynamicSettings failsafe() {
    var settings = new Settings();
    settings.failsafe = true;
    return settings.made();
  }

  static DynamicSettings following(StandbyCluster cluster) {
    var settings = new Settings();
    settings.standbyCluster = Optional.of(cluster);
    return settings.made();
  }

  static DynamicSettings pausedFollowing(StandbyCluster cluster) {
    var settings = new Settings();
    settings.standbyCluster = Optional.of(cluster);
    settings.paused = true;
    return settings.made();
  }

  public static DynamicSettings failingOverAtOnce() {
    var settings = new Settings();
    settings.failover =
        new Failover(
            DEFAULTS.failover().maximumLag(),
            false,
            Duration.ZERO,
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return settings.made();
  }

  /** {@code base} with a {@code fast_failover_timeout} of 400 ms. */
  public static DynamicSettings fastFailover(DynamicSettings base) {
    var settings = new Settings();
    settings.synchronous = base.synchronous();
    settings.paused = base.paused();
    settings.postgresql = base.postgresql();
    settings.timing = base.timing();
    Failover defaults = DEFAULTS.failover();
    settings.failover =
        new Failover(
            defaults.maximumLag(),
            false,
            defaults.primaryStartTimeout(),
            Optional.empty(),
            Optional.of(Duration.ofMillis(400)),
            Optional.empty());
    return settings.made();
  }

  public static DynamicSettings archive() {
    var settings = new Settings();
    settings.postgresql = postgresql(Map.of(), Map.of("restore_command", "cp /archive/%f %p"));
    return settings.made();
  }

  public static DynamicSettings checkingTimelines() {
    return checkingTimelines(SynchronousMode.OFF);
  }

  public static DynamicSettings checkingTimelines(SynchronousMode mode) {
    var settings = new Settings();
    settings.synchronous = new SynchronousReplication(mode, false, 1, -1);
    Failover defaults = DEFAULTS.failover();
    settings.failover =
        new Failover(
            defaults.maximumLag(),
            true,
            defaults.primaryStartTimeout(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return settings.made();
  }

  public static DynamicSettings timed(Duration timeToLive, Duration loopWait) {
    var settings = new Settings();
    settings.timing = new Timing(timeToLive, loopWait, DEFAULTS.timing().retryTimeout());
    return settings.made();
  }

  private DynamicSettings made() {
    return new DynamicSettings(
        timing,
        failover,
        synchronous,
        failsafe,
        paused,
        DEFAULTS.slots(),
        rewind,
        DEFAULTS.maximumTimelinesHistory(),
        postgresql,
        standbyCluster);
  }
}
