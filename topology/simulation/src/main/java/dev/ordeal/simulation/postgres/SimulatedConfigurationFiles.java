package dev.ordeal.simulation.postgres;

import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.policy.model.Upstream;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files that the agent writes into a data directory: parameters, {@code standby.signal} and its
 * copy of the dynamic configuration. A running server uses the values that it last read.
 */
public final class SimulatedConfigurationFiles {
  private SortedMap<String, String> parameters = new TreeMap<>();
  private Optional<Upstream> upstream = Optional.empty();
  private String synchronousNames = "";
  private Duration applyDelay = Duration.ZERO;
  private boolean restores;
  private boolean standbySignal;
  private Optional<Map<String, Object>> kept = Optional.empty();

  /** Writes the parameters; returns whether any has changed. */
  public boolean write(
      SortedMap<String, String> newParameters,
      Optional<Upstream> newUpstream,
      String newNames,
      Duration newApplyDelay,
      boolean newRestores) {
    boolean changed =
        !parameters.equals(newParameters)
            || !upstream.equals(newUpstream)
            || !synchronousNames.equals(newNames)
            || !applyDelay.equals(newApplyDelay)
            || restores != newRestores;
    restores = newRestores;
    applyDelay = newApplyDelay;
    parameters = new TreeMap<>(newParameters);
    upstream = newUpstream;
    synchronousNames = newNames;
    return changed;
  }

  SortedMap<String, String> parameters() {
    return parameters;
  }

  /** The configured upstream of the server. */
  public Optional<Upstream> upstream() {
    return upstream;
  }

  /** {@code synchronous_standby_names}. */
  public String synchronousNames() {
    return synchronousNames;
  }

  /** {@code recovery_min_apply_delay}. */
  Duration applyDelay() {
    return applyDelay;
  }

  int maxConnections() {
    return Integer.parseInt(parameters.getOrDefault("max_connections", "100"));
  }

  /** Whether {@code restore_command} is set. */
  boolean restores() {
    return restores;
  }

  /** Whether {@code archive_mode} is on. */
  public boolean archives() {
    return parameters.getOrDefault("archive_mode", "off").equals("on");
  }

  /** {@code wal_keep_size} in bytes. */
  long walKeepSize() {
    return LenientValues.whole(parameters.getOrDefault("wal_keep_size", "0"), "MB").orElse(0L)
        << 20;
  }

  public boolean hasStandbySignal() {
    return standbySignal;
  }

  /** Sets whether the server starts as a replica. */
  public void setStandbySignal(boolean replica) {
    standbySignal = replica;
  }

  /** Saves a copy of the dynamic configuration. */
  public void keep(Map<String, Object> configuration) {
    kept = Optional.of(new LinkedHashMap<>(configuration));
  }

  /** The saved copy of the dynamic configuration. */
  public Optional<Map<String, Object>> kept() {
    return kept.map(Collections::unmodifiableMap);
  }

  /** Keeps the parameters, which are written before every start. */
  void empty() {
    standbySignal = false;
    upstream = Optional.empty();
    synchronousNames = "";
    kept = Optional.empty();
  }

  /** Takes over the files that a copy of the data directory of {@code source} contains. */
  void copy(SimulatedConfigurationFiles source) {
    kept = source.kept;
  }
}
