package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.model.UnreadableKey;
import java.util.List;
import java.util.Map;

/** The keys that a leader keeps up to date in every cycle. Pure. */
final class Housekeeping {
  private Housekeeping() {}

  static void leader(Observation seen, List<Action> actions) {
    if (!seen.server().isPrimary() || !seen.leads()) {
      return;
    }
    both(seen, actions);
    int mine = seen.server().wal().timeline().orElse(0);
    // Patroni writes no history on the first timeline. With check_timeline an empty one is written,
    // so that an election can tell when the key has been deleted.
    boolean mayBeAbsent = mine == 1 && !seen.settings().failover().checkTimeline();
    boolean outdated =
        mine != seen.store().timeline()
            && !(mayBeAbsent && seen.store().timelines().history().isEmpty());
    if (mine > 0 && (outdated || seen.store().isUnreadable(UnreadableKey.HISTORY))) {
      actions.add(new Action.WriteHistory());
    }
  }

  /** The leader of a standby cluster writes no history and has no synchronous standbys. */
  static void standbyLeader(Observation seen, List<Action> actions) {
    if (!seen.leads()) {
      return;
    }
    both(seen, actions);
    SyncState sync = seen.store().sync();
    if (sync.exists()) {
      actions.add(new Action.DeleteSync(sync.revision()));
    }
  }

  private static void both(Observation seen, List<Action> actions) {
    if (seen.store().configuration().value().isEmpty()) {
      actions.add(new Action.RestoreConfiguration());
    }
    seen.server()
        .data()
        .systemIdentifier()
        .filter(_ -> seen.store().systemIdentifier().isEmpty())
        .map(Action.WriteInitialize::new)
        .ifPresent(actions::add);
    actions.add(new Action.WriteStatus());
    Map<String, String> failsafe =
        seen.settings().failsafeMode() ? FailsafeList.of(seen) : Map.of();
    if (!failsafe.equals(seen.store().failsafe())
        || seen.store().isUnreadable(UnreadableKey.FAILSAFE)) {
      actions.add(new Action.WriteFailsafe(failsafe));
    }
  }
}
