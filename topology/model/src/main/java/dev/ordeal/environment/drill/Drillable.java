package dev.ordeal.environment.drill;

import dev.ordeal.environment.plan.RunningCluster;
import dev.ordeal.yaml.Problems;
import java.nio.file.Path;
import java.util.Optional;

/** A running cluster on which Ordeal can cause faults. */
public interface Drillable extends RunningCluster {

  /**
   * Adds the commands in {@code file}, from which this plan was read.
   *
   * @return empty, with the problems noted, if the file cannot start a drill
   */
  Optional<DrillTarget> target(Path file, Problems problems);
}
