package dev.ordeal.agent.policy.model;

import java.util.List;

/**
 * The actions of one cycle and their reason.
 *
 * @param rule name of the deciding rule
 * @param reason text for log, REST API and evidence; Patroni's wording where it has one
 */
public record Decision(String rule, String reason, List<Action> actions) {
  public Decision {
    actions = List.copyOf(actions);
  }

  /** Whether it does no more than an idle leader does in every cycle. */
  public boolean isRoutine() {
    return actions.stream().allMatch(Action.WriteStatus.class::isInstance);
  }

  public boolean promotes() {
    return actions.stream().anyMatch(Action.Promote.class::isInstance);
  }

  /** Without the actions that can wait for the end of its promotion. */
  public Decision withoutUpkeep() {
    return new Decision(rule, reason, actions.stream().filter(each -> !isUpkeep(each)).toList());
  }

  /** Only those actions. */
  public Decision upkeep() {
    return new Decision(rule, reason, actions.stream().filter(this::isUpkeep).toList());
  }

  /** Clearing a request wakes every member. */
  private boolean isUpkeep(Action action) {
    return action instanceof Action.ClearFailover && promotes();
  }

  /** Whether it tries to acquire the leader key, which may be refused. */
  public boolean takesKey() {
    return actions.contains(new Action.TakeLeaderKey())
        || actions.stream().anyMatch(Action.TakeOver.class::isInstance);
  }
}
