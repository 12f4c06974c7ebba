package dev.ordeal.simulation.postgres;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** When simulated servers committed writes as a primary, read from their memory. */
public final class CommitPeriods {

  private record Term(SimulatedServer server, long incarnation) {}

  private record Period(long fromNs, long toNs) {}

  private final Map<Term, Integer> applied = new HashMap<>();
  private final Map<Term, Period> periods = new HashMap<>();

  /** Notes whether a write has become visible on {@code server} since the last call. */
  public void sample(SimulatedServer server, long nowNs) {
    if (!server.isPrimary()) {
      return;
    }
    var term = new Term(server, server.incarnation());
    int now = server.data().tables.applied();
    for (int i = applied.getOrDefault(term, now); i < now; i++) {
      WalChange change = server.data().wal.at(i).change();
      if (change instanceof WalChange.Append || change instanceof WalChange.Probe) {
        periods.merge(term, new Period(nowNs, nowNs), (old, _) -> new Period(old.fromNs, nowNs));
      }
    }
    applied.put(term, now);
  }

  /** The longest time in which two servers committed. */
  public double overlapSeconds() {
    List<Period> all = List.copyOf(periods.values());
    long longest = 0;
    for (int i = 0; i < all.size(); i++) {
      for (Period other : all.subList(0, i)) {
        longest =
            Math.max(
                longest,
                Math.min(all.get(i).toNs, other.toNs) - Math.max(all.get(i).fromNs, other.fromNs));
      }
    }
    return longest / 1e9;
  }
}
