package dev.ordeal.agent.policy.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The newest state of the cluster that a node knows, from the store or from another node. Each node
 * keeps it on disk and reports it to the others, so that keys which were deleted, or restored from
 * a snapshot, are recognized. See {@code model/election.pml}.
 *
 * @param systemIdentifier of the cluster that it describes
 * @param epoch in which the revisions are valid
 * @param timeline the newest one that was claimed or begun
 * @param claims the last timelines that leaders have claimed, whether or not they have begun them
 * @param historySeen whether the store has had the key {@code history}
 * @param leader the last holder of the leader key
 * @param configuration revision of the key {@code config}
 * @param sync the last valid value of that key
 * @param members as of the last leader
 */
public record ClusterRecord(
    Optional<String> systemIdentifier,
    long epoch,
    int timeline,
    List<Integer> claims,
    boolean historySeen,
    Optional<Leader> leader,
    long configuration,
    SyncState sync,
    SortedMap<String, Address> members) {

  /** Bounds the size of the record. A node on the timeline of an older claim gets fewer votes. */
  private static final int CLAIMS_KEPT = 16;

  public static final ClusterRecord NONE =
      new ClusterRecord(
          Optional.empty(),
          0,
          0,
          List.of(),
          false,
          Optional.empty(),
          0,
          SyncState.ABSENT,
          new TreeMap<>());

  /** A value of the leader key, and its revision. */
  public record Leader(String name, long revision) {}

  /** {@code api_url} and {@code conn_url} of a member. */
  public record Address(String apiUrl, String connectUrl) {}

  public ClusterRecord {
    claims =
        claims.stream()
            .filter(claim -> claim > 0)
            .distinct()
            .sorted(Comparator.reverseOrder())
            .limit(CLAIMS_KEPT)
            .toList();
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /**
   * The record after {@code seen}. It takes nothing but timelines from a store that is outdated.
   */
  public static ClusterRecord after(Observation seen) {
    Optional<String> cluster = seen.systemIdentifier();
    ClusterRecord known = seen.record().mayDescribe(cluster) ? seen.record() : NONE;
    for (ClusterRecord other : seen.otherRecords()) {
      known = known.mergedWith(other);
    }
    StoreView store = seen.store();
    if (!seen.storeReachable() || !known.mayDescribe(store.systemIdentifier())) {
      return known;
    }
    return (known.isAheadOf(store) ? known : known.inEpoch(store.epoch().number()).updatedBy(seen))
        .withTimelines(cluster, seen);
  }

  /** Whether the store has gone back to an earlier state, or has been replaced. */
  public boolean isAheadOf(StoreView store) {
    return epoch > store.epoch().number()
        || (epoch == store.epoch().number()
            && (isAheadOfLeaderKey(store)
                || isLater(configuration, store.configuration().revision())
                || isLater(sync.revision(), store.sync().revision())));
  }

  /** The member that is known to have led after the holder of the store's leader key, if any. */
  public Optional<String> laterLeader(StoreView store) {
    boolean isSyncLater =
        sync.isValid()
            && epoch == store.epoch().number()
            && isLater(sync.revision(), store.sync().revision());
    // The holder may have given the key a new revision by moving it to its present lease.
    return Stream.concat(
            leaderName().filter(_ -> isAheadOfLeaderKey(store)).stream(),
            sync.leader().filter(_ -> isSyncLater).stream())
        .filter(name -> store.leader().isPresent() && !store.isLeader(name))
        .findFirst();
  }

  private boolean isAheadOfLeaderKey(StoreView store) {
    return leader.isPresent()
        && store.leader().isPresent()
        && (epoch == store.epoch().number()
            ? leader.get().revision() > store.leader().get().modRevision()
            : epoch > store.epoch().number());
  }

  /** An absent key has the revision 0, and may have been deleted rightly. */
  private static boolean isLater(long recorded, long present) {
    return present > 0 && recorded > present;
  }

  /** The server of a member, without a slot; empty without a valid address. */
  public Optional<Upstream> server(String name) {
    return Optional.ofNullable(members.get(name))
        .flatMap(address -> Member.server(name, address.connectUrl()));
  }

  public Optional<String> leaderName() {
    return leader.map(Leader::name);
  }

  /** False if both identifiers are known and differ. */
  public boolean mayDescribe(Optional<String> cluster) {
    return systemIdentifier.isEmpty() || cluster.isEmpty() || systemIdentifier.equals(cluster);
  }

  private ClusterRecord updatedBy(Observation seen) {
    StoreView store = seen.store();
    boolean isSyncLost = seen.settings().isSynchronous() && !store.sync().isValid();
    SyncState newest = isSyncLost ? sync : store.sync();
    SortedMap<String, Address> present = new TreeMap<>(members);
    if (store.leader().isPresent() && !isSyncLost) {
      present.keySet().removeIf(name -> !newest.names(name) && !store.isLeader(name));
    }
    store.members().values().stream()
        .filter(member -> !member.apiUrl().isEmpty())
        .forEach(member ->
            present.put(member.name(), new Address(member.apiUrl(), member.connectUrl())));
    return new ClusterRecord(
        systemIdentifier,
        epoch,
        timeline,
        claims,
        historySeen,
        store.leader().map(key -> new Leader(key.name(), key.modRevision())).or(() -> leader),
        Math.max(configuration, store.configuration().revision()),
        newest,
        present);
  }

  /** Whether {@code other} knows of a later leader. */
  public boolean gainsLeaderFrom(ClusterRecord other) {
    return !mergedWith(other).leaderName().equals(leaderName());
  }

  private ClusterRecord mergedWith(ClusterRecord other) {
    long newest = Math.max(epoch, other.epoch);
    ClusterRecord mine = inEpoch(newest);
    ClusterRecord its = other.inEpoch(newest);
    ClusterRecord byLeader = its.leaderRevision() > mine.leaderRevision() ? its : mine;
    return new ClusterRecord(
        systemIdentifier.or(() -> other.systemIdentifier),
        newest,
        Math.max(timeline, other.timeline),
        Stream.concat(claims.stream(), other.claims.stream()).toList(),
        historySeen || other.historySeen,
        byLeader.leader,
        Math.max(mine.configuration, its.configuration),
        its.sync.revision() > mine.sync.revision() ? its.sync : mine.sync,
        byLeader.members);
  }

  private long leaderRevision() {
    return leader.map(Leader::revision).orElse(-1L);
  }

  /** What was seen in an earlier epoch precedes every revision of a later one. */
  private ClusterRecord inEpoch(long number) {
    return number == epoch
        ? this
        : new ClusterRecord(
            systemIdentifier,
            number,
            timeline,
            claims,
            historySeen,
            leader.map(last -> new Leader(last.name(), 0)),
            0,
            sync.over(SyncState.ABSENT),
            members);
  }

  private ClusterRecord withTimelines(Optional<String> cluster, Observation seen) {
    StoreView store = seen.store();
    // A leader that was promoted manually may hand over before it has written the history.
    int led =
        seen.isNamedLeader() && seen.server().isPrimary()
            ? seen.server().wal().timeline().orElse(0)
            : 0;
    int claim = store.timelines().claim().timeline();
    return new ClusterRecord(
        cluster.or(() -> systemIdentifier),
        epoch,
        Math.max(Math.max(timeline, led), Math.max(store.timeline(), claim)),
        Stream.concat(claims.stream(), Stream.of(claim)).toList(),
        historySeen || store.timelines().history().isPresent(),
        leader,
        configuration,
        sync,
        members);
  }
}
