package dev.ordeal.agent.policy.synchronous;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Member;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.world.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The next safe step between the key {@code sync} and {@code synchronous_standby_names}. Pure; an
 * agent may crash between any two steps.
 */
public final class SynchronousSteps {
  /** Only decides when a wait is logged. */
  private static final Duration USUAL_RELOAD = Duration.ofSeconds(2);

  private SynchronousSteps() {}

  /** What precedes a promotion: the key names this node as the leader. */
  public static List<Action> beforePromotion(Observation seen) {
    DynamicSettings settings = seen.settings();
    if (!settings.isSynchronous()) {
      SyncState stale = seen.store().sync();
      return stale.exists() ? List.of(new Action.DeleteSync(stale.revision())) : List.of();
    }
    return List.of(new Action.WriteSync(keyBeforePromotion(seen)), namesBeforePromotion(seen));
  }

  /**
   * The names of a server that does not answer may be unknown to this agent. It must not commit
   * alone while the key lists standbys, so its commits wait until {@link #next} has chosen them
   * again.
   */
  public static List<Action> beforeStartAsPrimary(Observation seen) {
    boolean mustWait =
        seen.settings().synchronous().strict() || !seen.lastSync().standbys().isEmpty();
    return seen.settings().isSynchronous() && mustWait && !seen.server().isRunning()
        ? List.of(new Action.SetSynchronousNames(SynchronousNames.NO_STANDBY.toString()))
        : List.of();
  }

  /** Names this node as the leader, and the members that can still elect one without it. */
  public static SyncState keyBeforePromotion(Observation seen) {
    return SynchronousPlanner.keyForPromotion(seen);
  }

  /** Usually the standby has these names already. */
  public static Action namesBeforePromotion(Observation seen) {
    return new Action.SetSynchronousNames(ExpectedStandbys.names(seen).toString());
  }

  /**
   * After a failed promotion without any write: restores the other members' right to be promoted,
   * since nothing was acknowledged meanwhile, then releases the key.
   */
  public static List<Action> afterFailedPromotion(Observation seen) {
    List<Action> actions = new ArrayList<>();
    SyncState sync = seen.store().sync();
    if (sync.isLeader(seen.me()) && seen.server().data().standbySignal()) {
      seen.memory()
          .synchronous()
          .keyReplaced()
          .ifPresent(before -> actions.add(new Action.WriteSync(before.over(sync))));
    }
    actions.add(new Action.ReleaseLeaderKey());
    return actions;
  }

  /** The next step of a leading primary; empty if the state is complete. */
  public static List<Action> next(Observation seen) {
    if (!seen.server().isPrimary() || !seen.leads()) {
      return List.of();
    }
    SyncState sync = seen.store().sync();
    if (!seen.settings().isSynchronous()) {
      return sync.exists()
          ? List.of(
              new Action.DeleteSync(sync.revision()),
              new Action.SetSynchronousNames(usersOwn(seen)),
              new Action.WakeUp())
          : List.of();
    }
    if (sync.leader().filter(seen.me()::equals).isEmpty()) {
      return List.of(
          new Action.WriteSync(SyncState.of(seen.me(), Set.of(), 0, sync.revision())),
          new Action.WakeUp());
    }
    Optional<String> pending = seen.memory().synchronous().pending(seen.server());
    if (pending.isPresent()) {
      // A key that is right for the present names may be wrong for those about to take effect.
      return List.of(new Action.SetSynchronousNames(pending.get()));
    }
    if (ExpectedStandbys.areAwaited(seen) || isRenamingAwaited(seen)) {
      return List.of();
    }
    List<Action> writes = new ArrayList<>(SynchronousPlanner.next(seen));
    if (!writes.isEmpty()) {
      writes.add(new Action.WakeUp());
    }
    return writes;
  }

  /**
   * Whether a standby still confirms commits under the plain name that Patroni or an earlier
   * release has listed. It reconnects with its marked name in its next cycle.
   */
  private static boolean isRenamingAwaited(Observation seen) {
    Server.Replication replication = seen.server().replication();
    Moment since = seen.memory().synchronous().primarySince().orElse(seen.now());
    return seen.now().isBefore(since.plus(seen.settings().timing().loopWait().multipliedBy(2)))
        && replication.standbys().stream()
            .filter(standby ->
                standby.isStreaming()
                    && SynchronousNames.parse(replication.synchronousNames())
                        .standbys()
                        .contains(standby.name()))
            .anyMatch(standby ->
                seen.store().member(standby.name()).filter(Member::marksName).isPresent());
  }

  /** What the leader has been waiting for, if a reload takes unusually long. */
  public static Optional<String> awaited(Observation seen) {
    AgentMemory.Synchronous known = seen.memory().synchronous();
    Server.Replication now = seen.server().replication();
    return known
        .namesSince()
        .filter(since -> seen.now().isAfter(since.plus(USUAL_RELOAD)))
        .filter(_ -> seen.settings().isSynchronous() && known.primarySince().isPresent())
        .filter(
            _ -> now.namesEffectiveAt().isEmpty() && known.names().equals(now.synchronousNames()))
        .map(_ -> "the checkpointer and the WAL senders to reload synchronous_standby_names");
  }

  private static String usersOwn(Observation seen) {
    return seen.settings().postgresql().parameters().getOrDefault("synchronous_standby_names", "");
  }
}
