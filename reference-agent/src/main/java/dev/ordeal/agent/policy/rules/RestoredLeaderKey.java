package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Job;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.PeerAnswer;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.model.StoreMemory;
import dev.ordeal.agent.policy.model.StoreView;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.UnreadableKey;
import dev.ordeal.world.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A store that was restored from a snapshot may name a former leader, while the present one still
 * accepts writes. The member that it names has won no election and must not be promoted.
 */
public final class RestoredLeaderKey extends Rule {
  /**
   * The restore that brought a key back.
   *
   * @param lastLeader the holder of the key before the restore
   */
  private record Restored(Moment noticed, String lastLeader) {}

  RestoredLeaderKey() {
    super(
        "store-restored",
        "Do not promote because of a leader key that was restored from a DCS snapshot. The running"
            + " primary takes the key back; otherwise its holder releases it once no former leader"
            + " can write.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (mayTakeBack(seen)) {
      return seen.lease().id().isPresent()
          ? decide(
              "the DCS was restored from a snapshot; taking the leader key back",
              new Action.TakeLeaderKey())
          : decide(
              "the DCS was restored from a snapshot; waiting for a lease to take the leader key"
                  + " back");
    }
    if (seen.isNamedLeader()
        && !seen.server().isPrimary()
        && seen.job().isEmpty()
        && seen.isReadOutdated()) {
      return decide(
          "another member has seen a later state of the DCS; reading it again",
          new Action.WakeUp());
    }
    return heldSince(seen).flatMap(restored -> holding(seen, restored));
  }

  private Optional<Decision> holding(Observation seen, Restored restored) {
    boolean allReport =
        seen.answer(restored.lastLeader()).isPresent()
            && seen.answers().stream().allMatch(PeerAnswer::isReplica);
    if (!allReport
        && seen.now().isBefore(restored.noticed().plus(seen.settings().timing().timeToLive()))) {
      return decide(
          "the DCS was restored from a snapshot with my former leader key; not promoting, because "
              + restored.lastLeader()
              + " may still accept writes");
    }
    List<Action> actions = new ArrayList<>();
    SyncState sync = seen.store().sync();
    if (sync.exists()) {
      // The restored key names this node, and may exclude the members that have the last commits.
      actions.add(new Action.DeleteSync(sync.revision()));
    }
    actions.add(new Action.ReleaseLeaderKey());
    return decide(
        "the DCS was restored from a snapshot with my former leader key; releasing it", actions);
  }

  /**
   * Whether this node led until the restore and may overwrite the key. The holder must be a
   * reference agent that has claimed no timeline since: only these write to the store before a
   * promotion, so that either the claim or the overwrite fails.
   */
  public static boolean mayTakeBack(Observation seen) {
    StoreView store = seen.store();
    int known = Math.max(store.timeline(), store.timelines().claim().timeline());
    return restored(seen)
            .filter(restored -> restored.lastLeader().equals(seen.me()))
            .map(restored -> restored.noticed().plus(seen.settings().timing().retryTimeout()))
            .filter(seen.now()::isBefore)
            .isPresent()
        && seen.server().isPrimary()
        && !store.isUnreadable(UnreadableKey.TIMELINE)
        && seen.job().isEmpty()
        && seen.now().isBefore(seen.lease().demoteBy())
        && seen.server().wal().timeline().filter(mine -> mine > known).isPresent()
        && seen.otherLeader().filter(Member::isReferenceAgent).isPresent();
  }

  /** Whether this rule needs the answers of other members. */
  public static boolean needsPeers(Observation seen) {
    return heldSince(seen).isPresent()
        || (StoreMemory.keyOrigin(seen) == StoreMemory.KeyOrigin.INHERITED
            && (seen.server().isDown() || seen.server().isReplica()));
  }

  /** The restore that has made this node the holder of the key; empty if there was none. */
  private static Optional<Restored> heldSince(Observation seen) {
    boolean takesOver = seen.job().filter(job -> job.kind() == Job.Kind.PROMOTE).isPresent();
    return restored(seen).filter(_ -> seen.isNamedLeader() && !takesOver);
  }

  private static Optional<Restored> restored(Observation seen) {
    // A key that was taken in an emptied store has a lower revision too.
    boolean isOwn =
        StoreMemory.keyOrigin(seen) == StoreMemory.KeyOrigin.WON
            || (seen.isNamedLeader() && seen.server().isPrimary());
    return seen.record()
        .laterLeader(seen.store())
        .filter(_ -> seen.storeReachable() && !isOwn)
        .map(last -> new Restored(seen.memory().store().outdatedSince().orElse(seen.now()), last));
  }
}
