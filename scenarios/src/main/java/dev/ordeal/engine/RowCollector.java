package dev.ordeal.engine;

import dev.ordeal.environment.running.Probes.Rows;
import dev.ordeal.evidence.Event;
import dev.ordeal.names.NodeName;
import dev.ordeal.names.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the rows of each writer from the leader at the end of a run. */
final class RowCollector {
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private RowCollector() {}

  /** A leader in recovery shows only the commits that it has replayed so far. */
  static boolean isInRecovery(RunContext run, NodeName leader) {
    return run.environment()
        .probes()
        .server(leader, LIMIT)
        .role()
        .equals(Optional.of(Role.REPLICA));
  }

  /**
   * Writers whose rows cannot be read are omitted; checks on them are then inconclusive instead of
   * passing.
   */
  static void collect(RunContext run, Optional<NodeName> leader, List<String> writers) {
    if (leader.isEmpty()) {
      run.note("could not read the final rows: no node held the leader key");
      return;
    }
    for (String writer : writers) {
      Optional<Rows> rows = run.environment().probes().rows(leader.get(), writer, LIMIT);
      if (rows.isEmpty()) {
        run.note("could not read the rows of writer " + writer + " on " + leader.get());
        return;
      }
      run.recorder()
          .record(
              new Event.FinalRows(
                  run.nowNs(),
                  leader.get().value(),
                  writer,
                  rows.get().present(),
                  rows.get().twice(),
                  rows.get().inOrder()));
    }
  }
}
