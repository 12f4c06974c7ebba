package dev.ordeal.environment.drill;

import dev.ordeal.environment.UnsupportedProject;
import dev.ordeal.environment.plan.DrillFault;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.environment.plan.RunningCluster;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import dev.ordeal.yaml.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** A running cluster with the means to disturb it. Only {@link #lock} changes anything. */
public interface DrillTarget {

  /**
   * That of the environment file which the command line names.
   *
   * @throws UnsupportedProject if the file cannot start a drill
   */
  static DrillTarget read(Path file) {
    var problems = new Problems();
    return EnvironmentReader.read(file, problems)
        .flatMap(plan ->
            plan.kind() instanceof Drillable cluster
                ? cluster.target(file, problems)
                : undeclared(file, problems))
        .orElseThrow(() -> new UnsupportedProject(problems.inOrder().getFirst().toString()));
  }

  /** Notes that {@code file} does not say which cluster to disturb. */
  static Optional<DrillTarget> undeclared(Path file, Problems problems) {
    return problems.none(
        new Position(file.toString(), 1, 1),
        "a drill needs `existing.cluster` and `existing.members`",
        "write the file with `ordeal adopt URL`");
  }

  RunningCluster cluster();

  /** The name with which the user confirms a drill. */
  String name();

  /** What a fault does and how it ends, for the plan. */
  default String risk(DrillFault fault) {
    return fault.risk()
        + (fault.isOperation() || fault == DrillFault.KILL_SERVER ? "" : latestEnd());
  }

  default String latestEnd() {
    return " (ends after " + Quantity.text(deadline()) + " at the latest)";
  }

  /** What every run creates apart from Ordeal's tables, as sentences for the plan. */
  default List<String> additions() {
    return List.of();
  }

  /** After which a fault ends by itself. */
  Duration deadline();

  /** What identifies the cluster in the signed record. */
  SequencedMap<String, String> facts();

  /**
   * @throws UnsupportedProject if the file lacks something that the checks before these faults
   *     need, or the cluster would refuse to cause them
   */
  void requireChecks(List<DrillFault> faults);

  /** Whether this user has ever begun a drill of the cluster on this machine. */
  boolean wasDrilled();

  /**
   * Opens the record of what must be undone. The caller closes the drill.
   *
   * @throws UnsupportedProject if another drill of the cluster is running
   */
  Drill lock() throws IOException;
}
