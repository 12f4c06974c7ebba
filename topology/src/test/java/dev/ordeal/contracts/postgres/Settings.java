package dev.ordeal.contracts.postgres;

import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.DynamicSettings.Postgresql;
import dev.ordeal.agent.policy.model.DynamicSettings.SynchronousReplication;
import dev.ordeal.agent.policy.model.SynchronousMode;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Creates dynamic settings that differ from others in a few values. */
public final class Settings {
  private Settings() {}

  /** {@code settings} with additional parameters and another synchronous mode. */
  static DynamicSettings with(
      DynamicSettings settings, SortedMap<String, String> parameters, SynchronousMode mode) {
    var all = new TreeMap<>(settings.postgresql().parameters());
    all.putAll(parameters);
    Postgresql base = settings.postgresql();
    return of(
        settings, mode, new Postgresql(all, base.recoveryParameters(), base.hba(), base.ident()));
  }

  /** {@code settings} with one recovery parameter. */
  static DynamicSettings recovering(DynamicSettings settings, String name, String value) {
    Postgresql base = settings.postgresql();
    var recovery = new TreeMap<>(Map.of(name, value));
    return of(
        settings,
        settings.synchronous().mode(),
        new Postgresql(base.parameters(), recovery, base.hba(), base.ident()));
  }

  /** {@code settings} with the commands of a WAL archive. */
  public static DynamicSettings archiving(
      DynamicSettings settings, String archive, String restore) {
    var parameters = new TreeMap<>(Map.of("archive_mode", "on", "archive_command", archive));
    return recovering(
        with(settings, parameters, settings.synchronous().mode()), "restore_command", restore);
  }

  /** The default settings with these parameters and HBA rules. */
  public static DynamicSettings of(SortedMap<String, String> parameters, List<String> hba) {
    return of(
        DynamicSettings.DEFAULTS,
        SynchronousMode.OFF,
        new Postgresql(parameters, new TreeMap<>(), hba, List.of()));
  }

  private static DynamicSettings of(
      DynamicSettings base, SynchronousMode mode, Postgresql postgresql) {
    SynchronousReplication synchronous = base.synchronous();
    return new DynamicSettings(
        base.timing(),
        base.failover(),
        new SynchronousReplication(
            mode, synchronous.strict(), synchronous.nodeCount(), synchronous.maximumLag()),
        base.failsafeMode(),
        base.paused(),
        base.slots(),
        base.rewind(),
        base.maximumTimelinesHistory(),
        postgresql,
        base.standbyCluster());
  }
}
