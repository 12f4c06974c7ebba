package dev.ordeal.live.probes;

import dev.ordeal.environment.running.Probes.LeaderKey;
import dev.ordeal.live.probes.StoreProbes.Entry;
import dev.ordeal.live.probes.StoreProbes.Version;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Derives the changes of the leader key from the states that a watch saw, which may skip some. A
 * key that was created again was free in between; one that was overwritten was not.
 */
final class LeaderKeyChanges {
  private final Function<String, NodeName> nodeOf;
  private final Function<NodeName, Optional<String>> leaseOf;
  private Optional<Entry> last = Optional.empty();
  private long lastWritten;

  /**
   * @param nodeOf the node of an agent's name
   * @param leaseOf reads the lease of a node's member key
   */
  LeaderKeyChanges(
      Function<String, NodeName> nodeOf, Function<NodeName, Optional<String>> leaseOf) {
    this.nodeOf = nodeOf;
    this.leaseOf = leaseOf;
  }

  /** The changes since the last call. */
  List<LeaderKey> seen(Entry now) {
    Optional<Entry> before = last;
    last = Optional.of(now);
    Optional<NodeName> leader = now.value().map(nodeOf);
    long written = now.version().map(Version::modified).orElse(lastWritten);
    // An older version comes from a snapshot, whose restore may have raised the store's revision.
    long revision = written < lastWritten ? written : now.revision();
    lastWritten = written;
    if (before.isEmpty() || leader.isEmpty() || now.version().isEmpty()) {
      return List.of(new LeaderKey(leader, revision));
    }
    Version version = now.version().get();
    Optional<Version> earlier = before.get().version();
    boolean isSameHolder = before.get().value().equals(now.value());
    if (earlier.isPresent() && !version.wasFreeSince(earlier.get())) {
      boolean isRenewal = isSameHolder && before.get().lease().equals(now.lease());
      return isRenewal ? List.of() : List.of(new LeaderKey(leader, revision));
    }
    var taken = new LeaderKey(leader, revision, !isCreatedBy(leader.get(), version));
    return earlier.isEmpty() || isSameHolder
        ? List.of(taken)
        : List.of(new LeaderKey(Optional.empty(), revision), taken);
  }

  /**
   * A key that was written again before the watch saw it may have had another value first. It keeps
   * the session of its creator, so the holder created it if that is the holder's session.
   */
  private boolean isCreatedBy(NodeName holder, Version version) {
    return version.modified() == version.created()
        || (version.lease().isPresent() && version.lease().equals(leaseOf.apply(holder)));
  }
}
