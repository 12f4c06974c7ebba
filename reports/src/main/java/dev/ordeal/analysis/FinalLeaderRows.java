package dev.ordeal.analysis;

import dev.ordeal.evidence.Event;
import dev.ordeal.evidence.Range;
import dev.ordeal.names.Role;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The rows of each writer on the last holder of the leader key, after all faults were healed.
 *
 * @param rows by writer; a writer whose rows were not read is missing, as are rows of a server in
 *     recovery, which may not have replayed all commits yet
 */
public record FinalLeaderRows(String leader, SortedMap<String, Event.FinalRows> rows) {
  /** Empty if no node held the key at the end. */
  public static Optional<FinalLeaderRows> of(Run run) {
    return run.leaders()
        .last()
        .map(leader -> {
          SortedMap<String, Event.FinalRows> rows = new TreeMap<>();
          run.evidence()
              .of(Event.FinalRows.class)
              .filter(each -> each.node().equals(leader))
              .filter(each -> !wasInRecovery(run, leader, each.atNs()))
              .forEach(each -> rows.put(each.writer(), each));
          return new FinalLeaderRows(leader, rows);
        });
  }

  /** Whether the last role that the server reported up to {@code atNs} was that of a replica. */
  public static boolean wasInRecovery(Run run, String node, long atNs) {
    return run.serverSamples(node, 0, atNs).reversed().stream()
        .filter(sample -> sample.role().isPresent())
        .findFirst()
        .filter(sample -> sample.role().equals(Optional.of(Role.REPLICA.name())))
        // A later commit proves the promotion, also if the sensor was switched off.
        .filter(sample ->
            run.commits(sample.sentNs(), atNs).stream()
                .noneMatch(commit -> commit.node().equals(node)))
        .isPresent();
  }

  /** Whether the rows of the writer of this append were read. */
  public boolean knows(Event.ClientOperation append) {
    return rows.containsKey(append.key());
  }

  /** Whether the append's row is present. */
  public boolean has(Event.ClientOperation append) {
    Event.FinalRows held = rows.get(append.key());
    return held != null
        && append.value().isPresent()
        && Range.anyContains(held.present(), append.value().get());
  }
}
