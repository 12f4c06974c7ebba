package dev.ordeal.checks;

import dev.ordeal.analysis.Run;
import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.OperationKind;
import dev.ordeal.world.DurationText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Holds if within one session through the replica port, a later read never returns a smaller latest
 * number of the same writer.
 *
 * <p>A proxy that balances whole connections, as HAProxy does, keeps a session on one server, where
 * PostgreSQL never shows an older state. Violations come from pools that balance single statements,
 * and from servers whose data directory was replaced while they ran.
 *
 * <p>Inconclusive if no session read the same writer at least ten times.
 */
public record ReplicaReadsNeverGoBack() implements Check {
  @Override
  public String bound() {
    return "never";
  }

  public static final long LEAST_READS = 10;

  private record Reader(String session, String writer) {}

  @Override
  public Verdict judge(Run run) {
    var findings = new Findings(this, run);
    TreeMap<Reader, List<Event.ClientOperation>> readers =
        new TreeMap<>(Comparator.comparing(Reader::session).thenComparing(Reader::writer));
    run.answered(Run.REPLICAS, OperationKind.READ_LATEST).stream()
        .filter(read -> read.value().isPresent())
        .forEach(read ->
            readers
                .computeIfAbsent(new Reader(read.session(), read.key()), any -> new ArrayList<>())
                .add(read));
    long most = readers.values().stream().mapToLong(List::size).max().orElse(0);
    findings.needAtLeast(
        LEAST_READS, most, "reads of one writer's rows were answered in the longest session");
    long olderReads = 0;
    for (List<Event.ClientOperation> reads : readers.values()) {
      reads.sort(Comparator.comparingLong(Event.ClientOperation::sentNs));
      olderReads += countOlderReads(reads, findings);
    }
    findings.harm("reads that went back", olderReads, "1");
    return findings.verdict("No session read older data than it had read before");
  }

  private static long countOlderReads(List<Event.ClientOperation> reads, Findings findings) {
    long olderReads = 0;
    Event.ClientOperation newest = reads.getFirst();
    for (var read : reads) {
      long now = read.value().orElse(0L);
      long before = newest.value().orElse(0L);
      if (now < before) {
        olderReads++;
        String sentence =
            "Session %s read row %d of writer %s at %s, then the older row %d on %s at %s"
                .formatted(
                    read.session(),
                    before,
                    read.key(),
                    DurationText.seconds(newest.atNs()),
                    now,
                    read.servedBy().orElse("an unknown node"),
                    DurationText.seconds(read.atNs()));
        findings.violation(sentence, read.servedBy().stream().toList(), newest.atNs(), read.atNs());
      } else {
        newest = read;
      }
    }
    return olderReads;
  }
}
