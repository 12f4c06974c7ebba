package dev.ordeal.agent.policy.model;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The members that can be promoted without losing an acknowledged write, key {@code sync}.
 *
 * @param leader the leader that wrote it; empty while the key does not exist
 * @param standbys {@code sync_standby}: the synchronous standbys, or the voters of a quorum
 * @param quorum how many other voters a candidate must reach; in synchronous mode 0, except while
 *     the standbys change
 * @param revision of the key, 0 while it does not exist
 */
public record SyncState(
    Optional<String> leader, SortedSet<String> standbys, int quorum, long revision) {
  public static final SyncState ABSENT = new SyncState(Optional.empty(), new TreeSet<>(), 0, 0);

  public SyncState {
    standbys = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(standbys));
  }

  public static SyncState of(
      String leader, Collection<String> standbys, int quorum, long revision) {
    return new SyncState(Optional.of(leader), new TreeSet<>(standbys), quorum, revision);
  }

  /**
   * A key that exists but cannot be read. Its leader is no member, so no member is known to have
   * every acknowledged write until the present leader has overwritten it.
   */
  public static SyncState unreadable(long revision) {
    return of("", List.of(), 0, revision);
  }

  /** Whether the key exists and can be read. */
  public boolean isValid() {
    return leader.filter(name -> !name.isEmpty()).isPresent();
  }

  public boolean exists() {
    return leader.isPresent();
  }

  /** Whether the key contains {@code name} as standby or leader; letter case is ignored. */
  public boolean names(String name) {
    return isLeader(name) || isStandby(name);
  }

  /** Whether {@code name} is a synchronous standby or voter; letter case is ignored. */
  public boolean isStandby(String name) {
    return standbys.stream().anyMatch(name::equalsIgnoreCase);
  }

  /** Whether {@code name} wrote it; letter case is ignored. */
  public boolean isLeader(String name) {
    return leader.filter(name::equalsIgnoreCase).isPresent();
  }

  /** Whether only {@code name} may be promoted. */
  public boolean namesOnly(String name) {
    return isLeader(name) && standbys.isEmpty();
  }

  /** A copy with the revision of {@code other}, to overwrite it. */
  public SyncState over(SyncState other) {
    return new SyncState(leader, standbys, quorum, other.revision);
  }
}
