package dev.ordeal.engine;

import dev.ordeal.environment.Waiting;
import dev.ordeal.names.Lsn;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Waits until the standbys have replayed the WAL that they have received. Under background work,
 * standbys stream long before they have replayed what they received.
 */
final class ReplayBacklog {
  /** Longer than the server sensor's interval, and less than half the lag that the checks allow. */
  private static final Duration INTERVAL = Duration.ofMillis(400);

  private static final Duration LIMIT = Duration.ofSeconds(1);
  private static final int STEADY_CHECKS = 2;

  private final RunContext run;
  private Optional<Lsn> earlier = Optional.empty();
  private int steady;

  ReplayBacklog(RunContext run) {
    this.run = run;
  }

  /** Continues after the time limit: the checks judge what was observed until then. */
  void awaitNone(Duration limit) {
    try (var _ = Waiting.begin(run.world(), "the standbys to replay their WAL")) {
      run.interruption().await(this::isSteady, INTERVAL, limit);
    }
  }

  /** Compares every node with the highest position at the previous check. */
  private boolean isSteady() {
    List<NodeName> nodes = run.environment().plan().nodes();
    List<Lsn> positions =
        nodes.stream()
            .flatMap(node -> run.environment().probes().server(node, LIMIT).lsn().stream())
            .sorted()
            .toList();
    boolean isComplete = positions.size() == nodes.size();
    boolean hasCaughtUp =
        isComplete && earlier.filter(goal -> positions.getFirst().compareTo(goal) >= 0).isPresent();
    steady = hasCaughtUp ? steady + 1 : 0;
    earlier = isComplete ? Optional.of(positions.getLast()) : Optional.empty();
    return steady >= STEADY_CHECKS;
  }
}
