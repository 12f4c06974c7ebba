package dev.ordeal.simulation.mistakes;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.StandbyName;
import dev.ordeal.agent.policy.model.SyncState;
import dev.ordeal.agent.policy.synchronous.SynchronousNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The key {@code sync} and {@code synchronous_standby_names}, changed in the wrong order. */
final class MistakenSynchronousSteps {
  private MistakenSynchronousSteps() {}

  /** Adds new standbys to the key before the server waits for them. */
  static Decision keyFirst(Observation seen, Decision original) {
    List<Action> actions = new ArrayList<>();
    for (Action action : original.actions()) {
      if (action instanceof Action.SetSynchronousNames(String names) && isLeader(seen, original)) {
        Set<String> all = new TreeSet<>(seen.store().sync().standbys());
        all.addAll(members(names));
        int quorum = seen.settings().isQuorum() ? all.size() - 1 : 0;
        if (!all.equals(seen.store().sync().standbys())) {
          actions.add(
              new Action.WriteSync(
                  SyncState.of(seen.me(), all, quorum, seen.store().sync().revision())));
        }
      }
      actions.add(action);
    }
    return new Decision(original.rule(), original.reason(), actions);
  }

  /** Removes standbys from the server first, and from the key only in the next cycle. */
  static Decision namesFirst(Observation seen, Decision original) {
    List<Action> actions = new ArrayList<>();
    for (Action action : original.actions()) {
      boolean removes =
          action instanceof Action.WriteSync(SyncState state)
              && isLeader(seen, original)
              && seen.store().sync().standbys().containsAll(state.standbys())
              && !state
                  .standbys()
                  .containsAll(members(seen.server().replication().synchronousNames()));
      if (removes && action instanceof Action.WriteSync(SyncState state)) {
        actions.add(new Action.SetSynchronousNames(text(seen, state.standbys()).toString()));
        return new Decision(original.rule(), original.reason(), actions);
      }
      actions.add(action);
    }
    return original;
  }

  private static boolean isLeader(Observation seen, Decision original) {
    return seen.leads()
        && seen.server().isPrimary()
        && original.actions().stream().noneMatch(Action.Promote.class::isInstance);
  }

  private static List<String> members(String names) {
    return SynchronousNames.parse(names).standbys().stream().map(StandbyName::unmarked).toList();
  }

  private static SynchronousNames text(Observation seen, Set<String> members) {
    List<String> names = members.stream().map(StandbyName::marked).toList();
    return seen.settings().isQuorum()
        ? SynchronousNames.anyOf(1, names)
        : SynchronousNames.all(names);
  }
}
