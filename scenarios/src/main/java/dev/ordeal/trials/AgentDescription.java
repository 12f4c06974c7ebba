package dev.ordeal.trials;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.language.Scenario;
import dev.ordeal.yaml.Problems;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the agent and its times, for which a verdict is valid. */
public final class AgentDescription {
  private AgentDescription() {}

  /** {@code patroni:20/1/3}, followed by the nodes with another agent. */
  public static String of(EnvironmentPlan plan) {
    AgentPlan agent = plan.agent();
    return AgentChoice.of(plan)
        + plan.nodes().stream()
            .filter(node -> agent.kindOf(node) != agent.kind())
            .map(node -> ", " + node + " under " + AgentChoice.name(agent.kindOf(node)))
            .collect(Collectors.joining());
  }

  /** The same with an explanation of the numbers. */
  public static String explained(EnvironmentPlan plan) {
    return of(plan)
        + (AgentChoice.of(plan).timing().isPresent()
            ? " (ttl/loop_wait/retry_timeout in seconds)"
            : "");
  }

  /** The names of the judged agents: {@code Patroni}. */
  public static String names(EnvironmentPlan plan) {
    return plan.agent().kinds().stream()
        .map(kind ->
            switch (kind) {
              case PATRONI -> "Patroni";
              case REFERENCE -> "the reference agent";
              case OTHER -> "the environment's own agent";
            })
        .collect(Collectors.joining(" and "));
  }

  /**
   * A note that the chosen agent uses its own times instead of those in the file; empty if the file
   * has only default times.
   *
   * @param read the scenario as read from its file
   * @param chosen the same scenario under the chosen agent
   */
  public static Optional<String> replacedTimes(Scenario read, Scenario chosen) {
    AgentTiming given = AgentTiming.of(read.plan().agent());
    AgentPlan defaults = AgentPlan.usual(read.plan().agent().kinds().first());
    if (given.equals(AgentTiming.of(chosen.plan().agent()))
        || given.equals(AgentTiming.of(defaults))) {
      return Optional.empty();
    }
    var kept = new AgentChoice(chosen.plan().agent().kind(), Optional.of(given));
    String hint =
        kept.of(read, new Problems()).isPresent()
            ? "use %s %s to keep it".formatted(AgentChoice.OPTION, kept)
            : "this agent does not accept that timing";
    return Optional.of("the file's timing %s is ignored; %s".formatted(given, hint));
  }
}
