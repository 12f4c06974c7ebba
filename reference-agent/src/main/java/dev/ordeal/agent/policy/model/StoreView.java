package dev.ordeal.agent.policy.model;

import dev.ordeal.names.Lsn;
import dev.ordeal.world.Moment;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The cluster's keys in the store, all read at one instant.
 *
 * @param leader the leader key; empty while it is free
 * @param members by name
 * @param initialize the system identifier; an empty string while a member bootstraps; absent before
 * @param failover the pending failover or switchover request
 * @param released revision at which a reference agent last released the leader key; 0 for never
 * @param failsafe API addresses by name, the leader's included; empty while the mode is off
 * @param renewal the last one that a leader has recorded
 * @param statusSeen when this agent first saw this revision of {@code status}
 * @param bootstrapping the member that has claimed an unfinished bootstrap, if that is recorded
 * @param ballot present while standbys vote on replacing the leader
 * @param acquired revision at which a reference agent last took the leader key without claiming a
 *     timeline; 0 for never
 */
public record StoreView(
    Optional<LeaderKey> leader,
    SortedMap<String, Member> members,
    Configuration configuration,
    Optional<String> initialize,
    Optional<ManualFailover> failover,
    Timelines timelines,
    long released,
    ClusterStatus status,
    SyncState sync,
    Map<String, String> failsafe,
    Optional<RecordedRenewal> renewal,
    Optional<Moment> statusSeen,
    Set<UnreadableKey> unreadable,
    Optional<String> bootstrapping,
    Optional<Ballot> ballot,
    long acquired,
    Epoch epoch,
    Optional<UnfencedLeader> unfenced) {

  /**
   * The key {@code config}.
   *
   * @param value empty where the key is absent or no JSON object
   * @param revision of the key; 0 while it is absent
   */
  public record Configuration(Optional<Map<String, Object>> value, long revision) {}

  /**
   * The timelines of the cluster.
   *
   * @param history the ends of all timelines, oldest first; absent means unknown
   * @param claim the newest timeline claimed for a promotion, completed or not
   */
  public record Timelines(Optional<List<HistoryLine>> history, TimelineClaim claim) {
    public Timelines {
      history = history.map(List::copyOf);
    }
  }

  public static final StoreView EMPTY =
      new StoreView(
          Optional.empty(),
          new TreeMap<>(),
          new Configuration(Optional.empty(), 0),
          Optional.empty(),
          Optional.empty(),
          new Timelines(Optional.empty(), TimelineClaim.NONE),
          0,
          ClusterStatus.UNKNOWN,
          SyncState.ABSENT,
          Map.of());

  public StoreView {
    unreadable = Collections.unmodifiableSet(new TreeSet<>(unreadable));
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    failsafe = Collections.unmodifiableMap(new LinkedHashMap<>(failsafe));
  }

  /** A view of valid keys, without most of those that only reference agents write. */
  public StoreView(
      Optional<LeaderKey> leader,
      SortedMap<String, Member> members,
      Configuration configuration,
      Optional<String> initialize,
      Optional<ManualFailover> failover,
      Timelines timelines,
      long released,
      ClusterStatus status,
      SyncState sync,
      Map<String, String> failsafe) {
    this(
        leader,
        members,
        configuration,
        initialize,
        failover,
        timelines,
        released,
        status,
        sync,
        failsafe,
        Optional.empty(),
        Optional.empty(),
        Set.of(),
        Optional.empty(),
        Optional.empty(),
        0,
        Epoch.FIRST,
        Optional.empty());
  }

  /** A view with nothing but a remembered configuration. */
  public static StoreView onlyConfigured(Map<String, Object> value) {
    return new StoreView(
        EMPTY.leader,
        EMPTY.members,
        new Configuration(Optional.of(value), 0),
        EMPTY.initialize,
        EMPTY.failover,
        EMPTY.timelines,
        EMPTY.released,
        EMPTY.status,
        EMPTY.sync,
        EMPTY.failsafe);
  }

  /** A copy with newer slot positions than those in {@code status}. */
  public StoreView withSlots(Map<String, Lsn> newer) {
    return newer.isEmpty() ? this : with(timelines, status.withSlots(newer), failsafe);
  }

  /** A copy in which each unreadable key has its value from the previous read. */
  public StoreView withLastValidValues(StoreView previous) {
    return unreadable.isEmpty()
        ? this
        : with(
            isUnreadable(UnreadableKey.HISTORY)
                ? new Timelines(previous.timelines.history, timelines.claim)
                : timelines,
            isUnreadable(UnreadableKey.STATUS) ? previous.status : status,
            isUnreadable(UnreadableKey.FAILSAFE) ? previous.failsafe : failsafe);
  }

  private StoreView with(
      Timelines newTimelines, ClusterStatus newStatus, Map<String, String> newFailsafe) {
    return new StoreView(
        leader,
        members,
        configuration,
        initialize,
        failover,
        newTimelines,
        released,
        newStatus,
        sync,
        newFailsafe,
        renewal,
        statusSeen,
        unreadable,
        bootstrapping,
        ballot,
        acquired,
        epoch,
        unfenced);
  }

  /** The cluster's system identifier, if {@code initialize} holds one. */
  public Optional<String> systemIdentifier() {
    return initialize.filter(
        value -> !value.isEmpty() && value.chars().allMatch(Character::isDigit));
  }

  public boolean isUnreadable(UnreadableKey key) {
    return unreadable.contains(key);
  }

  public boolean isLeader(String name) {
    return leader.filter(key -> key.name().equals(name)).isPresent();
  }

  /** The leader's member, with nothing but a name if it has no member key. */
  public Optional<Member> leaderMember() {
    return leader.map(key -> member(key.name()).orElseGet(() -> Member.unknown(key.name())));
  }

  public Optional<Member> member(String name) {
    return Optional.ofNullable(members.get(name));
  }

  /** Every member but {@code name}. */
  public List<Member> membersBut(String name) {
    return members.values().stream().filter(member -> !member.name().equals(name)).toList();
  }

  /** Whether the key {@code history} shows that WAL up to {@code position} was abandoned. */
  public boolean showsDivergence(Optional<Integer> timeline, Optional<Lsn> position) {
    return timelines.history.stream()
        .flatMap(List::stream)
        .filter(line -> timeline.equals(Optional.of(line.timeline())))
        .anyMatch(line -> position.filter(at -> at.compareTo(line.at()) > 0).isPresent());
  }

  /** The timeline that the cluster is on: one more than the last that ended; 0 while unknown. */
  public int timeline() {
    return timelines
        .history
        .map(lines -> lines.isEmpty() ? 1 : lines.getLast().timeline() + 1)
        .orElse(0);
  }
}
