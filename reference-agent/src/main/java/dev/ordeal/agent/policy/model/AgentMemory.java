package dev.ordeal.agent.policy.model;

import dev.ordeal.world.Moment;
import java.util.List;
import java.util.Optional;

/**
 * What the agent remembers between cycles. Everything else is observed again in each cycle.
 *
 * @param lastRead when the store was last read; empty before the first time
 * @param vacancy set while the leader key is free
 * @param takeUnanswered whether a request for the free key timed out; the store may still apply it
 */
public record AgentMemory(
    OwnServer server,
    Failures failures,
    LastLeader lastLeader,
    Optional<LastStoreRead> lastRead,
    Optional<TakeoverDelay> vacancy,
    boolean takeUnanswered,
    Synchronous synchronous,
    BallotMemory ballots,
    StoreMemory store,
    Optional<RaceMemory> race) {

  /**
   * This agent's server.
   *
   * @param wasPrimary whether it was a primary when last seen running, and this node the leader
   * @param startedAt when it began to start
   * @param steppedDown whether this agent has stopped it so that another node may lead
   * @param duplicateTimeline whether its timeline has the number of a leader's, but other WAL; its
   *     position then says nothing about the cluster's commits
   */
  public record OwnServer(
      boolean wasPrimary,
      Optional<Moment> startedAt,
      boolean steppedDown,
      boolean duplicateTimeline,
      TimelineOrigin timelineOrigin) {}

  /**
   * What failed when it was last tried.
   *
   * @param start whether the server failed to start
   * @param rejoin why it failed to rejoin the cluster
   */
  public record Failures(
      boolean start, Optional<String> rejoin, Optional<FailedPromotion> promotion) {
    public boolean isPromotionPending() {
      return promotion.filter(FailedPromotion::pending).isPresent();
    }
  }

  /**
   * A promotion that failed.
   *
   * @param eligibleAgain when this node may join the leader race again
   * @param refused whether the last attempt certainly never reached the server
   * @param pending whether an attempt may still take effect: PostgreSQL cannot cancel a promotion
   */
  public record FailedPromotion(Moment eligibleAgain, boolean refused, boolean pending) {}

  /**
   * The last known leader, present or former.
   *
   * @param leaseLeft last known remaining time of its lease; empty if this node is the leader
   * @param unpromotedSince when it was first seen while it is not promoted yet
   */
  public record LastLeader(
      Optional<String> name,
      Optional<RemainingLease> leaseLeft,
      Optional<Moment> unpromotedSince) {}

  /**
   * Synchronous replication.
   *
   * @param names {@code synchronous_standby_names} as last seen
   * @param namesSince when this value was first seen
   * @param primarySince since when the server has been seen running as a primary
   * @param leavingSince when this node began to give up its role as a synchronous standby
   * @param keyReplaced the key {@code sync}; after this node has written it for its promotion, the
   *     value before that; empty once its server may have taken writes
   * @param written the names last written to the configuration while {@code names} were in effect
   * @param marking the members whose keys said that they {@linkplain Member#marksName mark their
   *     names} when last seen, also after those keys have expired
   */
  public record Synchronous(
      String names,
      Optional<Moment> namesSince,
      Optional<Moment> primarySince,
      Optional<Moment> leavingSince,
      Optional<SyncState> keyReplaced,
      Optional<String> written,
      List<String> marking) {

    /** Names that are written, but that {@code server} has not loaded yet. */
    public Optional<String> pending(Server server) {
      String loaded = server.replication().synchronousNames();
      return written.filter(
          text -> server.isRunning() && loaded.equals(names) && !loaded.equals(text));
    }
  }

  public static final AgentMemory NONE =
      new AgentMemory(
          new OwnServer(false, Optional.empty(), false, false, TimelineOrigin.UNKNOWN),
          new Failures(false, Optional.empty(), Optional.empty()),
          new LastLeader(Optional.empty(), Optional.empty(), Optional.empty()),
          Optional.empty(),
          Optional.empty(),
          false,
          new Synchronous(
              "",
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              List.of()),
          BallotMemory.NONE,
          StoreMemory.of(ClusterRecord.NONE),
          Optional.empty());

  /** A copy that records new {@code synchronous_standby_names} in the configuration. */
  public AgentMemory withNamesWritten(String names) {
    Synchronous known = synchronous;
    return with(
        server,
        failures,
        takeUnanswered,
        new Synchronous(
            known.names,
            known.namesSince,
            known.primarySince,
            known.leavingSince,
            known.keyReplaced,
            Optional.of(names),
            known.marking),
        ballots,
        store);
  }

  /** A copy that records an unanswered request for the free key. */
  public AgentMemory withTakeUnanswered() {
    return with(server, failures, true, synchronous, ballots, store);
  }

  /** A copy that records that this agent stops its server for another leader. */
  public AgentMemory withSteppedDown() {
    OwnServer stopping =
        new OwnServer(
            server.wasPrimary,
            server.startedAt,
            true,
            server.duplicateTimeline,
            server.timelineOrigin);
    return with(stopping, failures, takeUnanswered, synchronous, ballots, store);
  }

  /** A copy that records a change of the key {@code ballot}, which no read may show. */
  public AgentMemory withBallotChanged(Moment now) {
    var changed =
        new BallotMemory(ballots.openSince(), Optional.of(now), ballots.votersMissingSince());
    return with(server, failures, takeUnanswered, synchronous, changed, store);
  }

  public AgentMemory with(StoreMemory latest) {
    return with(server, failures, takeUnanswered, synchronous, ballots, latest);
  }

  public AgentMemory with(Failures latest) {
    return with(server, latest, takeUnanswered, synchronous, ballots, store);
  }

  private AgentMemory with(
      OwnServer server,
      Failures failures,
      boolean takeUnanswered,
      Synchronous synchronous,
      BallotMemory ballots,
      StoreMemory store) {
    return new AgentMemory(
        server,
        failures,
        lastLeader,
        lastRead,
        vacancy,
        takeUnanswered,
        synchronous,
        ballots,
        store,
        race);
  }

  /** A copy that records that the previous agent may have requested a promotion. */
  public AgentMemory withInheritedPromotion(Moment now) {
    var pending = new FailedPromotion(now, false, true);
    return with(new Failures(failures.start, failures.rejoin, Optional.of(pending)));
  }

  /** Whether a recent promotion failed, so that other members go first. */
  public boolean isOutAfterFailedPromotion(Moment now) {
    return failures.promotion.filter(failed -> now.isBefore(failed.eligibleAgain())).isPresent();
  }

  /** As {@link #isOutAfterFailedPromotion}, where the last attempt was refused. */
  public boolean isOutAfterRefusedPromotion(Moment now) {
    return isOutAfterFailedPromotion(now)
        && failures.promotion.filter(FailedPromotion::refused).isPresent();
  }
}
