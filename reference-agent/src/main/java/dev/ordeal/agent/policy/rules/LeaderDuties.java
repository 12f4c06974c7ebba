package dev.ordeal.agent.policy.rules;

import dev.ordeal.agent.policy.model.Action;
import dev.ordeal.agent.policy.model.Decision;
import dev.ordeal.agent.policy.model.Impairment;
import dev.ordeal.agent.policy.model.Observation;
import dev.ordeal.agent.policy.model.Rule;
import dev.ordeal.agent.policy.synchronous.SynchronousSteps;
import dev.ordeal.agent.policy.takeover.FastFailover;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The leader's writes to the store, in the order of Patroni's. */
final class LeaderDuties extends Rule {
  LeaderDuties() {
    super(
        "leading",
        "The leader keeps the synchronous state, the timeline history and the failsafe list up to"
            + " date.");
  }

  @Override
  public Optional<Decision> evaluate(Observation seen) {
    if (!seen.isNamedLeader()) {
      return Optional.empty();
    }
    List<Action> actions = new ArrayList<>();
    Housekeeping.leader(seen, actions);
    if (!FastFailover.awaitsVoters(seen) && !mayNeedSuccessor(seen)) {
      actions.addAll(SynchronousSteps.next(seen));
    }
    List<String> changes = actions.stream().flatMap(action -> change(action).stream()).toList();
    if (!changes.isEmpty()) {
      return decide(String.join("; ", changes), actions);
    }
    String awaited = SynchronousSteps.awaited(seen).map(what -> "; waiting for " + what).orElse("");
    return decide(
        "no action. I am (" + seen.me() + "), the leader with the lock" + awaited, actions);
  }

  /** A standby may have disconnected because of this server's fault, and must stay eligible. */
  private static boolean mayNeedSuccessor(Observation seen) {
    return seen.settings().isSynchronous()
        && seen.store().sync().leader().filter(seen.me()::equals).isPresent()
        && !seen.store().sync().standbys().isEmpty()
        && seen.fromServer()
            .silentSince()
            .impairment()
            .filter(it -> it.kind() == Impairment.Kind.FAULT && it.lasted().isPositive())
            .isPresent();
  }

  private static Optional<String> change(Action action) {
    return switch (action) {
      case Action.WriteSync(var state) ->
          Optional.of(
              "listing "
                  + (state.standbys().isEmpty()
                      ? "no standby"
                      : String.join(", ", state.standbys()))
                  + " in /sync");
      case Action.SetSynchronousNames(String names) ->
          Optional.of(
              "setting synchronous_standby_names to '"
                  + names
                  + "'"
                  + (names.isEmpty() ? ": commits will wait for no standby" : ""));
      default -> Optional.empty();
    };
  }
}
