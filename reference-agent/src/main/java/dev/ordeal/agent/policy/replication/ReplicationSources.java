package dev.ordeal.agent.policy.replication;

import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.MemberRole;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Upstream;
import java.util.List;
import java.util.Optional;

/** Where a node copies its data directory from and streams from. Pure. */
public final class ReplicationSources {
  private ReplicationSources() {}

  /**
   * The upstream that this node should have; empty if it only restores from the archive. While a
   * standby cluster has a leader, only that one streams from the remote primary.
   *
   * <p>While a ballot is open no server is given an upstream. That is what makes a vote last, also
   * through a restart of server or agent.
   */
  public static Optional<Upstream> upstream(Observation seen) {
    return seen.store().ballot().isPresent() ? Optional.empty() : withoutBallot(seen);
  }

  private static Optional<Upstream> withoutBallot(Observation seen) {
    if (seen.tags().noStream()) {
      return Optional.empty();
    }
    if (seen.isStandbyCluster() && (seen.isNamedLeader() || seen.store().leader().isEmpty())) {
      return remote(seen);
    }
    Optional<Member> preferred =
        seen.tags()
            .replicateFrom()
            .filter(name -> !name.equals(seen.me()))
            .flatMap(seen.store()::member)
            .filter(member -> member.isRunning() && !isFormerPrimary(seen, member));
    return preferred.or(seen::otherLeader).filter(Member::hasAddress).map(of -> upstream(seen, of));
  }

  /** After a fast failover it still runs, and any standby could let it acknowledge commits. */
  private static boolean isFormerPrimary(Observation seen, Member member) {
    return (member.role() == MemberRole.PRIMARY || member.role() == MemberRole.DEMOTED)
        && !seen.store().isLeader(member.name());
  }

  /** The leader's server, unless this node is the leader. */
  public static Optional<Upstream> leader(Observation seen) {
    return seen.otherLeader().filter(Member::hasAddress).map(of -> upstream(seen, of));
  }

  /** The remote primary, for the leader of a standby cluster or a node without one. */
  public static Optional<Upstream> remote(Observation seen) {
    return seen.tags().noStream() ? Optional.empty() : RemotePrimary.of(seen.settings());
  }

  /**
   * The server whose timeline history decides whether a replica's WAL has diverged: always a
   * primary, which the leader of a standby cluster is not. Empty if there is none to ask.
   */
  public static Optional<Upstream> authority(Observation seen, Optional<Upstream> upstream) {
    if (seen.isStandbyCluster()) {
      return RemotePrimary.of(seen.settings());
    }
    return readsOnlyTheArchiveOfALeader(seen)
            || (upstream.isPresent() && seen.tags().replicateFrom().isPresent())
        ? leader(seen)
        : upstream;
  }

  private static boolean readsOnlyTheArchiveOfALeader(Observation seen) {
    return seen.tags().noStream() && seen.storeReachable() && seen.store().ballot().isEmpty();
  }

  /**
   * The upstream for the start after a rewind. The server needs WAL that may not be archived for a
   * long time, so even a node tagged {@code nostream}, which has no slot, streams until it runs.
   */
  public static Optional<Upstream> afterRewind(Optional<Upstream> upstream, Upstream source) {
    return upstream.isPresent() || source.remote()
        ? upstream
        : Optional.of(new Upstream(source.name(), source.host(), source.port(), Optional.empty()));
  }

  /**
   * Whether the store shows that the cluster has moved to another timeline than this node's, or
   * this node's is unknown. A standby cluster has to start while its remote primary is unreachable.
   */
  public static boolean mayHaveDiverged(Observation seen) {
    Optional<Integer> cluster =
        seen.otherLeader()
            .filter(leader -> leader.role() == MemberRole.PRIMARY)
            .flatMap(leader -> leader.replication().timeline())
            .or(() -> Optional.of(seen.store().timeline()).filter(timeline -> timeline > 0));
    return !seen.isStandbyCluster()
        && cluster.isPresent()
        && !cluster.equals(seen.server().wal().timeline());
  }

  private static Upstream upstream(Observation seen, Member member) {
    Upstream server = member.server().orElseThrow();
    return new Upstream(
        member.name(),
        server.host(),
        server.port(),
        seen.settings().slots().used() ? Optional.of(SlotNames.of(seen.me())) : Optional.empty(),
        false,
        seen.settings().isSynchronous() && member.marksName());
  }

  /**
   * A running replica with the tag {@code clonefrom}; chosen by this node's name, so that the
   * choice is repeatable.
   */
  public static Optional<Member> cloneFrom(Observation seen) {
    List<Member> willing =
        seen.store().membersBut(seen.me()).stream()
            .filter(member -> member.tags().cloneFrom() && member.isRunning())
            .filter(member -> !seen.store().isLeader(member.name()))
            .toList();
    return willing.isEmpty()
        ? Optional.empty()
        : Optional.of(willing.get(Math.floorMod(seen.me().hashCode(), willing.size())));
  }
}
