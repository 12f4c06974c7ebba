package dev.ordeal.agent.policy.takeover;

import dev.ordeal.agent.policy.model.BallotMemory;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.StoreCapability;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.SynchronousCommitSetting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Whether fast failover applies to the cluster.
 *
 * <p>Two guards apply even while it is off, since it may be turned off right after a takeover: a
 * primary does not take a free leader key if {@code sync} and the timeline claim show a successor,
 * and {@code replicatefrom} never selects a former primary that still runs.
 */
public final class FastFailover {
  private static final String DEFAULT_SENDERS = "10";

  private FastFailover() {}

  /** {@code fast_failover_timeout}; empty unless the setting is on and the store supports it. */
  public static Optional<Duration> timeout(Observation seen) {
    return seen.settings().failover().fastTimeout().filter(_ -> isSupported(seen));
  }

  /**
   * The ballot is bound to the leader's lease, which the standbys must be able to follow, and one
   * request both takes the key and claims.
   */
  private static boolean isSupported(Observation seen) {
    return seen.storeHas(StoreCapability.LEASE_LEFT)
        && seen.storeHas(StoreCapability.HANDOVER)
        && seen.storeHas(StoreCapability.SHARED_REVISIONS);
  }

  /** Whether a node announces the feature: its own file may keep commits from waiting. */
  public static boolean takesPart(DynamicSettings settings) {
    return settings.failover().fastTimeout().isPresent()
        && SynchronousCommitSetting.of(settings).waitsForStandbys();
  }

  /** Whether the standbys could replace the present leader. */
  public static boolean isAvailable(Observation seen) {
    return timeout(seen).isPresent() && obstacle(seen).isEmpty();
  }

  /** Why the lease decides although the setting is on. */
  public static Optional<String> obstacle(Observation seen) {
    DynamicSettings settings = seen.settings();
    if (settings.failover().fastTimeout().isEmpty()) {
      return Optional.empty();
    }
    if (!isSupported(seen)) {
      return Optional.of("this DCS does not support it");
    }
    if (seen.isStoreOutdated()) {
      return Optional.of("the DCS was restored or replaced");
    }
    if (settings.paused() || seen.store().unfenced().isPresent()) {
      return Optional.of("the cluster is in maintenance mode");
    }
    if (!settings.isSynchronous()) {
      return Optional.of(
          seen.isStandbyCluster() ? "this is a standby cluster" : "synchronous_mode is off");
    }
    if (!takesPart(settings)) {
      return Optional.of("synchronous_commit is " + SynchronousCommitSetting.of(settings).level());
    }
    if (settings.failover().fastTimeout().get().compareTo(settings.timing().timeToLive()) >= 0) {
      return Optional.of("fast_failover_timeout is not shorter than ttl");
    }
    return ofMembers(seen.store());
  }

  private static Optional<String> ofMembers(StoreView store) {
    Optional<Member> leader =
        store.leaderMember().filter(member -> member.role() == MemberRole.PRIMARY);
    if (leader.isEmpty()) {
      return Optional.of("the cluster has no primary");
    }
    Optional<Member> other =
        store.members().values().stream().filter(member -> !member.hasFastFailover()).findFirst();
    if (other.isPresent()) {
      return Optional.of(
          other.get().name()
              + (other.get().isReferenceAgent() ? " does not take part" : " runs Patroni"));
    }
    SyncState sync = store.sync();
    List<Member> voters =
        sync.leader().equals(leader.map(Member::name)) ? voters(store) : List.of();
    if (voters.size() <= sync.quorum()) {
      return Optional.of(
          "too few synchronous standbys: " + voters.size() + " of " + (sync.quorum() + 1));
    }
    return voters.stream().allMatch(voter -> voter.tags().noFailover())
        ? Optional.of("no synchronous standby may be promoted")
        : Optional.empty();
  }

  private static List<Member> voters(StoreView store) {
    return store.members().values().stream()
        .filter(member -> store.sync().isStandby(member.name()))
        .toList();
  }

  /** A warning if the probes of the voters can use up the WAL senders that standbys need. */
  public static Optional<String> senderShortage(Observation seen) {
    String limit =
        seen.settings().postgresql().parameters().getOrDefault("max_wal_senders", DEFAULT_SENDERS);
    if (timeout(seen).isEmpty() || !limit.matches("[0-9]{1,9}")) {
      return Optional.empty();
    }
    int needed = seen.store().membersBut(seen.me()).size() + voters(seen.store()).size();
    return Integer.parseInt(limit) >= needed
        ? Optional.empty()
        : Optional.of(
            "max_wal_senders is %s, but the standbys and their probes for fast failover need %d; a standby may be unable to stream"
                .formatted(limit, needed));
  }

  /**
   * Whether a leader leaves the synchronous state alone, since missing standbys have only voted.
   */
  public static boolean awaitsVoters(Observation seen) {
    return BallotMemory.after(seen)
        .votersMissingSince()
        .filter(first -> seen.now().isBefore(first.plus(BallotMemory.RECONNECT)))
        .isPresent();
  }

  /**
   * Whether the server must not get new settings. A primary that is not known to hold the key may
   * have been replaced, and a reload could release its waiting commits. Without the store a new
   * agent still applies the settings that its predecessor has saved, since it may have to start the
   * server.
   *
   * @param applied the settings that this agent has given it; the defaults before the first
   */
  public static boolean keepsConfiguration(Observation seen, DynamicSettings applied) {
    Server server = seen.server();
    boolean isOn =
        applied.failover().fastTimeout().isPresent()
            || seen.settings().failover().fastTimeout().isPresent();
    return isOn
        && (seen.storeReachable()
            ? !seen.isNamedLeader()
            : !applied.equals(DynamicSettings.DEFAULTS))
        && !server.isDown()
        && !server.data().standbySignal()
        && !seen.wanted().restart();
  }

  /**
   * Whether the member {@code me} must refuse {@code leader} in failsafe mode, having voted against
   * it or left it for a successor. That leader's commits would wait for it forever.
   */
  public static boolean hasDeposed(StoreView store, Server server, String me, String leader) {
    boolean hasLeft =
        !store.isLeader(leader)
            && store.timelines().claim().timeline() > store.timeline()
            && store.sync().names(me)
            && server
                .replication()
                .upstream()
                .filter(source -> source.name().equals(leader))
                .isEmpty();
    return hasLeft || store.ballot().filter(ballot -> ballot.votes().containsKey(me)).isPresent();
  }
}
