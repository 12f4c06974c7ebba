package dev.ordeal.agent.policy.rules;

import static dev.ordeal.agent.policy.model.Comparables.max;

import dev.ordeal.agent.policy.election.Eligibility;
import dev.ordeal.agent.policy.election.Switchovers;
import dev.ordeal.agent.policy.election.Votes;
import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.ServerState;
import dev.ordeal.agent.policy.model.Stall;
import dev.ordeal.agent.policy.model.StopMode;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.synchronous.SynchronousSteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The deadline for a leader's job that makes no progress. A server that is starting has its own,
 * see {@link ServerStarting}.
 */
public final class JobStalled extends Rule {
  /** With busy disks and CPUs a healthy server may make no progress for seconds. */
  private static final Duration MINIMUM_TIMEOUT = Duration.ofSeconds(5);

  private static final int MOST_DOUBLINGS = 10;

  JobStalled() {
    super(
        "job-stalled",
        "Abort a leader's job that makes no progress for ttl (at least 5 s): a switchover's"
            + " checkpoint or a shutdown always, a promotion or a launch only if another node is"
            + " eligible. If the leader key is gone, end the shutdown of a restarting primary at"
            + " once.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (restartsWithoutKey(seen)) {
      return decide("the leader key is gone; interrupting the shutdown", new Action.InterruptJob());
    }
    return overdue(seen).flatMap(stall -> endJob(seen, stall));
  }

  /** The others wait for that server to end, and it cannot start as a primary again. */
  private static boolean restartsWithoutKey(Observation seen) {
    return seen.job().filter(job -> job.kind() == Job.Kind.RESTART).isPresent()
        && seen.server().state() == ServerState.STOPPING
        && !seen.server().data().standbySignal()
        && seen.store().leader().isEmpty()
        && !seen.settings().paused();
  }

  /** For how long a job may make no progress. */
  public static Duration timeout(DynamicSettings settings) {
    return max(settings.timing().timeToLive(), MINIMUM_TIMEOUT);
  }

  /** Whether this rule needs the answers of other members. */
  public static boolean needsPeers(Observation seen) {
    return overdue(seen)
        .filter(stall ->
            stall.kind() == Job.Kind.PROMOTE
                || stall.kind() == Job.Kind.REJOIN
                || awaitsLaunch(seen, stall))
        .isPresent();
  }

  /** There is no server yet whose start could time out or whose health could be checked. */
  private static boolean awaitsLaunch(Observation seen, Stall stall) {
    return seen.server().isDown()
        && (stall.kind() == Job.Kind.START
            || (stall.kind() == Job.Kind.RESTART && !seen.server().data().standbySignal()));
  }

  private Optional<Decision> endJob(Observation seen, Stall stall) {
    String stalled = " has made no progress for " + timeout(seen, stall).toSeconds() + " s";
    if (awaitsLaunch(seen, stall) && ServerSilent.anotherCouldServe(seen)) {
      return decide(
          "demoting self because the start of postgres" + stalled,
          new Action.Demote(StopMode.IMMEDIATE, true));
    }
    return switch (stall.kind()) {
      case PROMOTE -> promotion(seen, (stall.script() ? "pre_promote" : "the promotion") + stalled);
      case HAND_OVER -> checkpoint(seen, "switchover canceled: the checkpoint" + stalled);
      case DEMOTE, RESTART ->
          seen.server().state() == ServerState.STOPPING
              ? decide(
                  (stall.script() ? "before_stop" : "the shutdown") + stalled + "; interrupting it",
                  new Action.InterruptJob())
              : Optional.empty();
      // The job starts a replica, so it can go on without the key.
      case REJOIN ->
          seen.server().isDown() && Eligibility.anotherCouldLead(seen)
              ? decide(
                  "removed leader key: the start of postgres" + stalled,
                  new Action.ReleaseLeaderKey())
              : Optional.empty();
      case START, CLONE, BOOTSTRAP -> Optional.empty();
    };
  }

  private Optional<Decision> promotion(Observation seen, String reason) {
    if (seen.server().isPrimary()) {
      return Optional.empty();
    }
    if (seen.answers().stream().anyMatch(answer -> couldLeadInstead(seen, answer))) {
      return decide(reason + "; aborting the promotion", new Action.AbortPromotion());
    }
    // Without a job, a later rule tries again.
    return seen.job()
        .flatMap(_ -> decide(reason + "; still waiting because no other node is eligible"));
  }

  /** The request is cleared first, or the next cycle would begin the switchover again. */
  private Optional<Decision> checkpoint(Observation seen, String reason) {
    if (!seen.leads() || !seen.storeReachable() || ServerSilent.concerns(seen)) {
      return Optional.empty();
    }
    List<Action> actions = new ArrayList<>(Switchovers.clearRequest(seen));
    actions.add(new Action.InterruptJob());
    return decide(reason, actions);
  }

  /**
   * With synchronous replication this node has restricted the key {@code sync} to itself. The
   * earlier value counts if it will be restored, see {@link SynchronousSteps#afterFailedPromotion}.
   */
  private static boolean couldLeadInstead(Observation seen, PeerAnswer answer) {
    Optional<SyncState> sync =
        seen.store().sync().isLeader(seen.me())
            ? seen.memory()
                .synchronous()
                .keyReplaced()
                .filter(_ -> seen.server().data().standbySignal())
            : Optional.of(seen.store().sync());
    boolean despiteLag =
        sync.filter(state -> Eligibility.couldLeadDespiteLag(seen, state, answer)).isPresent();
    return (despiteLag || Eligibility.couldLead(seen, answer))
        && !Eligibility.isOutOfFailsafe(seen, answer.name())
        && (!seen.settings().isSynchronous()
            || sync.filter(state -> state.names(answer.name()))
                .filter(state -> Votes.suffice(seen, state, Votes.Voter.of(answer)))
                .isPresent());
  }

  private static Optional<Stall> overdue(Observation seen) {
    return seen.fromServer()
        .stall()
        .filter(_ -> seen.isNamedLeader() && !seen.settings().paused())
        .filter(stall -> !seen.now().isBefore(stall.since().plus(timeout(seen, stall))));
  }

  /**
   * {@code pre_promote} and a rewind show no progress, so they get {@code primary_start_timeout}.
   * The time doubles with each failed promotion: if the archive is slow for every node, one of them
   * must be allowed to finish.
   */
  private static Duration timeout(Observation seen, Stall stall) {
    Duration timeout = timeout(seen.settings());
    boolean promotes = stall.kind() == Job.Kind.PROMOTE;
    if ((promotes && stall.script()) || stall.kind() == Job.Kind.REJOIN) {
      timeout = max(timeout, seen.settings().failover().primaryStartTimeout());
    }
    return promotes
        ? timeout.multipliedBy(1L << Math.min(stall.failedPromotions(), MOST_DOUBLINGS))
        : timeout;
  }
}
