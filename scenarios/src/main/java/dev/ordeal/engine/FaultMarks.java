package dev.ordeal.engine;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.FaultMarked.Reason;
import dev.ordeal.evidence.FaultMark;
import dev.ordeal.evidence.Recorder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Numbers the faults and operations of a run, and records their stages, such as applied and healed,
 * as events.
 */
final class FaultMarks {
  private final Recorder recorder;
  private final AtomicInteger last = new AtomicInteger();

  FaultMarks(Recorder recorder) {
    this.recorder = recorder;
  }

  long nowNs() {
    return recorder.nowNs();
  }

  int next() {
    return last.incrementAndGet();
  }

  void put(
      int id, String fault, List<String> targets, FaultMark mark, String means, String detail) {
    put(id, fault, targets, mark, means, detail, Optional.empty());
  }

  void put(
      int id,
      String fault,
      List<String> targets,
      FaultMark mark,
      String means,
      String detail,
      Optional<Reason> reason) {
    recorder.record(
        new Event.FaultMarked(recorder.nowNs(), id, fault, targets, mark, means, detail, reason));
  }
}
