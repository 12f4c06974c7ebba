package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Event.RecoverySample.Work;
import dev.ordeal.evidence.Views;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parts of an outage in which the next primary applied WAL. They lie within its other phases.
 */
public final class RecoveryTimes {
  private RecoveryTimes() {}

  /**
   * Nanoseconds by the name of the work. Only the time between two samples that show it counts, and
   * replay only after the detection, before which it delays nothing.
   */
  public static SortedMap<String, Long> of(Run run, Outage outage) {
    String node = outage.backAt().orElse("");
    Map<Long, Work> work = new HashMap<>();
    run.evidence()
        .of(Event.RecoverySample.class)
        .filter(each -> each.node().equals(node))
        .forEach(each -> work.put(each.atNs(), each.work()));
    List<Long> instants = Views.map(run.serverSamples(node, 0, run.endNs()), Event::atNs);
    SortedMap<String, Long> times = new TreeMap<>();
    for (int i = 1; i < instants.size(); i++) {
      Work kind = work.get(instants.get(i));
      if (kind != null && kind == work.get(instants.get(i - 1))) {
        long fromNs = outage.detectedNs().filter(_ -> kind == Work.REPLAY).orElse(outage.fromNs());
        long lengthNs =
            Math.min(instants.get(i), outage.toNs()) - Math.max(instants.get(i - 1), fromNs);
        if (lengthNs > 0) {
          times.merge(kind == Work.REPLAY ? "replay" : "crash recovery", lengthNs, Long::sum);
        }
      }
    }
    return times;
  }
}
