package dev.ordeal.simulation.agent;

import dev.ordeal.agent.configuration.CustomMethod;
import dev.ordeal.agent.configuration.values.LenientValues;
import dev.ordeal.agent.cycle.PortFailure;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Upstream;
import dev.ordeal.agent.postgres.configuration.ConfigurationWriter;
import dev.ordeal.agent.postgres.storage.ControlData;
import dev.ordeal.simulation.postgres.SimulatedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Writes the configuration of a simulated server, which has no command line and accepts every
 * value.
 */
record SimulatedConfigurationWriter(SimulatedServer server) implements ConfigurationWriter {
  @Override
  public boolean write(
      DynamicSettings dynamic,
      boolean replica,
      Optional<Upstream> upstream,
      Optional<String> synchronousNames) {
    Duration applyDelay =
        Optional.ofNullable(
                dynamic.postgresql().recoveryParameters().get("recovery_min_apply_delay"))
            .flatMap(value -> LenientValues.whole(value, "ms"))
            .map(Duration::ofMillis)
            .orElse(Duration.ZERO);
    return server
        .data()
        .files()
        .write(
            dynamic.postgresql().parameters(),
            upstream.filter(_ -> replica),
            synchronousNames.orElse(""),
            applyDelay,
            dynamic.hasArchive());
  }

  @Override
  public void writeForRecovery(
      DynamicSettings dynamic, CustomMethod method, Optional<String> synchronousNames) {
    throw new PortFailure.Refused("custom bootstrap methods are not supported in simulation");
  }

  @Override
  public SortedMap<String, String> wanted(
      DynamicSettings dynamic, Optional<String> synchronousNames) {
    return dynamic.postgresql().parameters();
  }

  @Override
  public boolean omitRejected(List<String> commandLine) {
    return false;
  }

  @Override
  public List<String> commandLine(DynamicSettings dynamic, Optional<ControlData> control) {
    return List.of();
  }

  @Override
  public List<String> forRewind() {
    return List.of();
  }

  @Override
  public List<Path> socketLocks(Optional<String> directories) {
    return List.of();
  }

  @Override
  public Optional<String> missingCustomFile() {
    return Optional.empty();
  }
}
