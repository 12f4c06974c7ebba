package dev.ordeal.engine;

import dev.ordeal.environment.Waiting;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.running.Operation;
import dev.ordeal.environment.running.Probes;
import dev.ordeal.language.StepAction;
import dev.ordeal.names.NodeName;
import dev.ordeal.promises.Capability;
import dev.ordeal.world.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Restarts or updates all nodes as an administrator does: one replica after the other, then a
 * switchover, and then the former primary. The cluster must be complete before each of these.
 */
record RollingMaintenance(RunContext run, TargetResolver resolver, OperationRunner operations) {
  private static final Duration RECOVERY_LIMIT = Duration.ofMinutes(5);
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int HEALTHY = 200;

  /** A refused operation ends it, and is recorded by its mark. */
  StepResult perform(StepAction.Rolling action) throws UnresolvedTarget {
    StepResult state = awaitComplete("before the first node");
    List<NodeName> left = new ArrayList<>(run.environment().plan().nodes());
    boolean isAlone = left.size() == 1;
    while (state.isMet() && !left.isEmpty()) {
      NodeName leader =
          resolver.awaitLeader().orElseThrow(() -> new UnresolvedTarget(resolver.whyNoLeader()));
      NodeName node = left.stream().filter(each -> !each.equals(leader)).findFirst().orElse(leader);
      boolean handsOver = node.equals(leader) && !isAlone;
      Operation next =
          handsOver ? new Operation.Switchover(leader, Optional.empty()) : renewal(action, node);
      if (!operations.perform(next)) {
        break;
      }
      state = awaitComplete(handsOver ? "after the switchover" : "after " + node);
      if (handsOver && state.isMet() && resolver.awaitLeader().equals(Optional.of(leader))) {
        return new StepResult.Missed(leader + " is still the leader after the switchover", leader);
      } else if (!handsOver) {
        left.remove(node);
      }
    }
    return state;
  }

  private static Operation renewal(StepAction.Rolling action, NodeName node) {
    return switch (action) {
      case StepAction.RollingRestart _ -> new Operation.RestartServer(node);
      case StepAction.RollingUpdate(var image, var patroni) ->
          new Operation.UpdateNode(node, image, patroni);
    };
  }

  private StepResult awaitComplete(String when) throws UnresolvedTarget {
    EnvironmentPlan plan = run.environment().plan();
    var streaming =
        new Expectations(run, resolver)
            .condition(new StepAction.Expectation.Streaming(plan.nodes().size() - 1), run.nowNs());
    Supplier<StepResult> state =
        () -> {
          StepResult result = streaming.check();
          return result.isMet() ? candidates(plan) : result;
        };
    try (var _ = Waiting.begin(run.world(), "the cluster to be complete " + when)) {
      return run.interruption().await(() -> state.get().isMet(), POLL_INTERVAL, RECOVERY_LIMIT)
          ? StepResult.met()
          : state
              .get()
              .withDetail(detail ->
                  "the cluster was not complete within %s %s: %s"
                      .formatted(DurationText.of(RECOVERY_LIMIT), when, detail));
    }
  }

  /** The agents learn a moment later than the servers that a replica is back. */
  private StepResult candidates(EnvironmentPlan plan) {
    Probes.ClusterView cluster = resolver.cluster();
    if (!cluster.answered()) {
      return new StepResult.Unknown("the leader did not answer");
    }
    if (plan.offers(Capability.SYNCHRONOUS_MODE)
        && plan.nodes().size() > 1
        && cluster.synchronousStandbys().isEmpty()) {
      return new StepResult.Missed("there was no synchronous standby");
    }
    return plan.nodes().stream()
        .filter(node -> !isServing(node, cluster.leader().equals(Optional.of(node))))
        .findFirst()
        .<StepResult>map(node ->
            new StepResult.Unknown("the agent of " + node + " did not report its role", node))
        .orElse(StepResult.met());
  }

  /** A replica with the tag {@code noloadbalance} fails its health check. */
  private boolean isServing(NodeName node, boolean leads) {
    Probes.AgentView agent = run.environment().probes().agent(node, PROBE_LIMIT);
    return leads
        ? agent.primaryStatus().equals(Optional.of(HEALTHY))
        : agent.replicaStatus().equals(Optional.of(HEALTHY))
            || (agent.state().equals(Optional.of("running"))
                && agent.role().equals(Optional.of("replica")));
  }
}
