package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds if of the writes that were acknowledged through the proxy's primary port, at most {@code
 * atMost} were served by a node that did not hold the leader key at any instant between their
 * sending and their answer, plus or minus 100 ms for the delay of the watch.
 *
 * <p>Inconclusive if a write was served by the next holder of the free key, up to 1 s before the
 * watch reported it: on a busy machine its events are delayed. Also inconclusive if the leader key
 * was not watched, if the node that acknowledged a write is unknown, or if fewer than 100 writes
 * were acknowledged.
 */
public record WritesMisrouted(long atMost) implements Check {
  public WritesMisrouted {
    PromiseBounds.atLeast("writes-misrouted", atMost, 0);
  }

  @Override
  public String promise() {
    return "writes-misrouted";
  }

  @Override
  public String bound() {
    return "at most " + atMost;
  }

  private static final long USUAL_WATCH_DELAY_NS = 100_000_000;
  private static final long LONGEST_WATCH_DELAY_NS = 1_000_000_000;
  private static final long LEAST_WRITES = 100;

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Event.ClientOperation> writes = run.acknowledgedWrites();
    List<Event.ClientOperation> misrouted = new ArrayList<>();
    long unknown = 0;
    long doubtful = 0;
    for (var write : writes) {
      if (write.servedBy().isEmpty()) {
        unknown++;
        continue;
      }
      String node = write.servedBy().get();
      long from = write.sentNs() - USUAL_WATCH_DELAY_NS;
      long to = write.atNs() + USUAL_WATCH_DELAY_NS;
      if (run.leaders().held(node, from, to)
          || !run.silences().isWatched(write.sentNs(), write.atNs())) {
        continue;
      }
      if (run.leaders().mayHaveHeld(node, from, to, LONGEST_WATCH_DELAY_NS)) {
        doubtful++;
      } else {
        misrouted.add(write);
      }
    }
    findings.figure("writes misrouted", misrouted.size(), "1");
    findings.figure("writes acknowledged", writes.size(), "1");
    findings.needAtLeast(
        LEAST_WRITES, writes.size(), "writes were acknowledged through the primary port");
    if (unknown > 0) {
      findings.gap("It is unknown which node served " + unknown + " of the acknowledged writes");
    }
    if (doubtful > 0) {
      findings.gap(
          doubtful
              + " writes were served by the next leader up to 1 s before it was seen to hold the"
              + " leader key; it may have held the key already");
    }
    if (!writes.isEmpty()) {
      findings.needWatch(writes.getFirst().sentNs(), writes.getLast().atNs());
    }
    // If no holder was observed, every write would look misrouted; that is a gap in the evidence.
    if (misrouted.size() > atMost && !run.leaders().spans().isEmpty()) {
      MisroutedOperations.report(
          misrouted, "writes while it did not hold the leader key", findings, findings::violation);
    }
    return findings.verdict(
        "%d of %d acknowledged writes were served by a node without the leader key"
            .formatted(misrouted.size(), writes.size()));
  }
}
