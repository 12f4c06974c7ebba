package dev.ordeal.engine;

import dev.ordeal.environment.Probes;
import dev.ordeal.environment.Probes.Rows;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Recorder;
import dev.ordeal.names.NodeName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the rows of each writer from the leader at the end of a run. */
final class RowCollector {
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private final Probes probes;
  private final Recorder recorder;

  RowCollector(Probes probes, Recorder recorder) {
    this.probes = probes;
    this.recorder = recorder;
  }

  /**
   * Writers whose rows cannot be read are omitted; checks on them are then inconclusive instead of
   * passing.
   */
  void collect(Optional<NodeName> leader, List<String> writers) {
    if (leader.isEmpty()) {
      note("could not read the final rows: no node held the leader key");
      return;
    }
    for (String writer : writers) {
      Optional<Rows> rows = probes.rows(leader.get(), writer, LIMIT);
      if (rows.isEmpty()) {
        note("could not read the rows of writer " + writer + " on " + leader.get());
        return;
      }
      recorder.record(
          new Event.FinalRows(
              recorder.nowNs(),
              leader.get().value(),
              writer,
              rows.get().present(),
              rows.get().twice(),
              rows.get().inOrder()));
    }
  }

  private void note(String detail) {
    recorder.record(new Event.Note(recorder.nowNs(), detail));
  }
}
