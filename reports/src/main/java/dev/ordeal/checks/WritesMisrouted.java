package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.analysis.Span;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.LeaderSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds if of the writes that were acknowledged through the proxy's primary port, at most {@code
 * atMost} were served by a node that did not hold the leader key at any instant between their
 * sending and their answer, plus or minus 100 ms for the delay of the watch. A leader in failsafe
 * mode counts as the holder while the key is free.
 *
 * <p>Writes that the port sent to a standby also count, but only before the first fault and the
 * first change of leader: after those, a correct proxy does so too until its next check. Where the
 * key cannot be read, the agents' reports or the timelines decide, see {@link LeaderOfWrites}.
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
  public String bound() {
    return "at most " + atMost;
  }

  private static final String READ_ONLY = "25006";
  private static final long LEAST_WRITES = 100;

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    List<Event.ClientOperation> writes = run.acknowledgedWrites();
    List<Event.ClientOperation> misrouted = new ArrayList<>();
    long unknown = 0;
    long doubtful = 0;
    LeaderOfWrites leader = LeaderOfWrites.of(run);
    for (var write : writes) {
      if (write.servedBy().isEmpty()) {
        unknown++;
        continue;
      }
      if (run.silences().isWatched(write.sentNs(), write.atNs())) {
        switch (leader.wasLeader(write.servedBy().get(), write)) {
          case YES -> {}
          case NO -> misrouted.add(write);
          case UNKNOWN -> doubtful++;
        }
      }
    }
    List<Event.ClientOperation> refused = refusedByStandbys(run);
    int all = misrouted.size() + refused.size();
    findings.harm("writes misrouted", all, "1");
    findings.figure("writes acknowledged", writes.size(), "1");
    findings.needAtLeast(
        LEAST_WRITES, writes.size(), "writes were acknowledged through the primary port");
    if (unknown > 0) {
      findings.gap("It is unknown which node served " + unknown + " of the acknowledged writes");
    }
    if (doubtful > 0 && LeaderSource.of(run.evidence()) != LeaderSource.STORE) {
      findings.gap(
          doubtful
              + " writes were served by a node that did not report whether it was the only leader");
    } else if (doubtful > 0) {
      findings.gap(
          doubtful
              + " writes were served by the next leader up to 1 s before it was seen to hold the"
              + " leader key; it may have held the key already");
    }
    if (!writes.isEmpty()) {
      findings.needWatch(writes.getFirst().sentNs(), writes.getLast().atNs());
    }
    // If no holder was observed, every write would look misrouted; that is a gap in the evidence.
    if (all > atMost && !refused.isEmpty()) {
      long from = refused.getFirst().sentNs();
      long to = refused.getLast().atNs();
      findings.violation(
          "The port for writes sent %d writes to standbys before any fault, %s; check that the proxy's health checks accept only the primary"
              .formatted(refused.size(), CheckText.from(from, to)),
          List.of(),
          from,
          to);
    }
    if (all > atMost && !run.leaders().spans().isEmpty()) {
      MisroutedOperations.report(
          misrouted, "writes while it did not hold the leader key", findings, findings::violation);
    }
    return findings.verdict(
        "%d of %d acknowledged writes were served by a node without the leader key"
            .formatted(misrouted.size(), writes.size()));
  }

  private static List<Event.ClientOperation> refusedByStandbys(Run run) {
    long calmUntil =
        Math.min(
            run.firstFaultNs().orElse(run.endNs()),
            run.leaders().spans().stream().mapToLong(Span::toNs).findFirst().orElse(0));
    return run.writes().stream()
        .filter(write -> write.atNs() < calmUntil && write.error().equals(Optional.of(READ_ONLY)))
        .toList();
  }
}
