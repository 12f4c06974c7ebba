package dev.ordeal.assess.rules;

import dev.ordeal.assess.advice.Advice;
import dev.ordeal.assess.advice.AdviceRule;
import dev.ordeal.assess.advice.RuleResult;
import dev.ordeal.assess.advice.Situation;
import dev.ordeal.assess.failures.Harm;
import dev.ordeal.assess.failures.StandardFailure;
import dev.ordeal.assess.input.Setting;
import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.names.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * A failover needs another node that may be promoted, and in synchronous mode a synchronous one.
 */
final class NoCandidate implements AdviceRule {
  @Override
  public Optional<RuleResult> diagnose(Situation situation) {
    AgentPlan agent = situation.plan().agent();
    boolean isSynchronous = situation.commitMode().isSynchronous();
    List<NodeName> leaders =
        situation.plan().nodes().stream().filter(agent::canBePromoted).toList();
    long successors =
        leaders.stream().filter(node -> !isSynchronous || agent.canBeSynchronous(node)).count();
    Advice advice =
        situation.nodes() == 1
            ? new Advice(
                "there is only one node",
                "Add two nodes.",
                "Two more servers with a full copy of the data.",
                Setting.topology("nodes", 3))
            : new Advice(
                leaders.size() < 2
                    ? "`nofailover` or `failover_priority` excludes every other node"
                    : "`nosync` leaves no synchronous standby that could be promoted",
                "Remove that tag from at least two nodes.",
                "Those nodes must be able to carry the load of the primary.");
    return RuleResult.of(advice)
        .predicting(Harm.NO_WRITES, StandardFailure.waitingForLease())
        .when(successors + situation.nodes() - situation.plan().nodes().size() < 2);
  }

  @Override
  public String source() {
    return Sources.LOCAL_SETTINGS;
  }
}
