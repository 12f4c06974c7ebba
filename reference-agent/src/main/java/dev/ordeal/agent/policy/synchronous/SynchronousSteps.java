package dev.ordeal.agent.policy.synchronous;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.AgentMemory;
import dev.ordeal.agent.policy.model.DynamicSettings;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Server;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.names.Lsn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The next safe step between the key {@code sync} and {@code synchronous_standby_names}. Pure; an
 * agent may crash between any two steps.
 *
 * <p>Invariant: commits wait for a standby from before it is added to the key until after it is
 * removed.
 */
public final class SynchronousSteps {
  /** Only decides when a wait is logged. */
  private static final Duration USUAL_RELOAD = Duration.ofSeconds(2);

  private SynchronousSteps() {}

  /** What precedes a promotion: only this node may be promoted until it writes the key again. */
  public static List<Action> beforePromotion(Observation seen) {
    DynamicSettings settings = seen.settings();
    if (!settings.isSynchronous()) {
      SyncState stale = seen.store().sync();
      return stale.exists() ? List.of(new Action.DeleteSync(stale.revision())) : List.of();
    }
    SyncState alone = SyncState.of(seen.me(), Set.of(), 0, seen.store().sync().revision());
    return List.of(new Action.WriteSync(alone), namesBeforePromotion(seen));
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
    if (sync.namesOnly(seen.me()) && seen.server().data().standbySignal()) {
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
      return List.of(new Action.SetSynchronousNames(pending.get()), new Action.WakeUp());
    }
    if (ExpectedStandbys.areAwaited(seen)) {
      return List.of();
    }
    return seen.settings().isQuorum() ? QuorumSteps.next(seen) : first(seen, sync);
  }

  private static List<Action> first(Observation seen, SyncState sync) {
    SynchronousNames now = SynchronousNames.parse(seen.server().replication().synchronousNames());
    Set<String> picked = picked(seen);
    Set<String> kept = new TreeSet<>(sync.standbys());
    kept.retainAll(picked);
    kept.retainAll(now.set());
    if (sync.quorum() > 0 || now.count() < now.set().size()) {
      // After quorum mode no single standby is known to have every commit.
      kept.clear();
    }
    if (!picked.equals(now.set()) && !holdsDuringReload(seen, now, picked)) {
      kept.clear();
    }
    List<Action> steps = new ArrayList<>();
    if (!kept.equals(sync.standbys())) {
      steps.add(new Action.WriteSync(SyncState.of(seen.me(), kept, 0, sync.revision())));
    }
    SynchronousNames wanted =
        picked.isEmpty() && seen.settings().synchronous().strict()
            ? SynchronousNames.allStandbys(false)
            : SynchronousNames.all(picked);
    if (!now.toString().equals(wanted.toString())) {
      // At once after the key: a standby removed from it may stop soon, and commits would wait for
      // it.
      steps.add(new Action.SetSynchronousNames(wanted.toString()));
    }
    if (!steps.isEmpty()) {
      steps.add(new Action.WakeUp());
      return steps;
    }
    Set<String> confirmed = confirmed(seen);
    confirmed.retainAll(picked);
    confirmed.addAll(kept);
    return confirmed.equals(sync.standbys())
        ? List.of()
        : List.of(new Action.WriteSync(SyncState.of(seen.me(), confirmed, 0, sync.revision())));
  }

  /**
   * Whether commits wait for a standby that is in both the old and the new names, while only some
   * WAL senders have reloaded. Between {@code 2 (a,b)} and {@code 2 (a,c)}, b and c suffice.
   */
  private static boolean holdsDuringReload(
      Observation seen, SynchronousNames now, Set<String> picked) {
    return !now.any()
        && Math.min(now.count(), picked.size()) == 1
        && seen.server().replication().namesEffectiveAt().isPresent();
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

  private static Set<String> picked(Observation seen) {
    Set<String> picked = new TreeSet<>();
    SynchronousCandidates.of(seen).stream()
        .limit(Math.max(1, seen.settings().synchronous().nodeCount()))
        .forEach(candidate -> picked.add(candidate.member().name()));
    return picked;
  }

  /**
   * Standbys that have everything committed before commits began to wait for them: they have
   * flushed the WAL position at which the names had taken effect.
   */
  static Set<String> confirmed(Observation seen) {
    Set<String> confirmed = new TreeSet<>();
    Optional<Lsn> effectiveAt = seen.server().replication().namesEffectiveAt();
    if (effectiveAt.isEmpty()) {
      return confirmed;
    }
    Lsn needed = effectiveAt.get();
    SynchronousCandidates.of(seen).stream()
        .filter(candidate -> isWaitedFor(candidate.standby()))
        .filter(candidate -> candidate.standby().flushed().compareTo(needed) >= 0)
        .forEach(candidate -> confirmed.add(candidate.member().name()));
    return confirmed;
  }

  private static boolean isWaitedFor(Server.Standby standby) {
    return standby.syncState().equals("sync") || standby.syncState().equals("quorum");
  }

  private static String usersOwn(Observation seen) {
    return seen.settings().postgresql().parameters().getOrDefault("synchronous_standby_names", "");
  }
}
