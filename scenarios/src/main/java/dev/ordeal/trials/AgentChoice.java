package dev.ordeal.trials;

import dev.ordeal.environment.plan.AgentPlan;
import dev.ordeal.environment.plan.EnvironmentPlan;
import dev.ordeal.environment.plan.EnvironmentReader;
import dev.ordeal.language.Scenario;
import dev.ordeal.promises.Capability;
import dev.ordeal.yaml.LocatedYaml;
import dev.ordeal.yaml.Position;
import dev.ordeal.yaml.Problems;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * An agent and its timing, as given on the command line: {@code patroni}, {@code
 * reference:minimum}, {@code patroni:30/10/10}.
 *
 * @param timing empty for the default timing of its kind
 */
public record AgentChoice(AgentPlan.Kind kind, Optional<AgentTiming> timing) {
  /** The position named in problems with the choice. */
  public static final String OPTION = "--agent";

  private static final Position PLACE = new Position(OPTION, 1, 1);

  /** The agent chosen by {@code text}; empty, with a problem reported, if it is invalid. */
  public static Optional<AgentChoice> read(String text, Problems problems) {
    int colon = text.indexOf(':');
    String name = colon < 0 ? text : text.substring(0, colon);
    Optional<AgentPlan.Kind> kind =
        AgentPlan.Kind.OWN.stream().filter(each -> name(each).equals(name)).findFirst();
    if (kind.isEmpty()) {
      return problems.none(
          PLACE,
          "unknown agent `" + name + "`",
          "use reference or patroni, optionally with ttl/loop_wait/retry_timeout, such as"
              + " patroni:30/10/10");
    }
    if (colon < 0) {
      return Optional.of(new AgentChoice(kind.get(), Optional.empty()));
    }
    return AgentTiming.read(text.substring(colon + 1), kind.get(), PLACE, problems)
        .map(timing -> new AgentChoice(kind.get(), Optional.of(timing)));
  }

  /** {@code scenario} under the agent chosen by {@code text}; unchanged without any. */
  public static Optional<Scenario> under(
      Optional<String> text, Scenario scenario, Problems problems) {
    return text.isEmpty()
        ? Optional.of(scenario)
        : read(text.get(), problems).flatMap(choice -> choice.of(scenario, problems));
  }

  /** The agent of a plan; one that Ordeal does not know has no times. */
  public static AgentChoice of(EnvironmentPlan plan) {
    return new AgentChoice(
        plan.agent().kind(),
        plan.agent().kind() == AgentPlan.Kind.OTHER
            ? Optional.empty()
            : Optional.of(AgentTiming.of(plan.agent())));
  }

  /**
   * {@code scenario} under this agent; empty, with a problem reported, if the agent rejects the
   * times.
   */
  public Optional<Scenario> of(Scenario scenario, Problems problems) {
    if (!scenario.plan().offers(Capability.MANAGED_SETTINGS)) {
      return problems.none(
          PLACE,
          OPTION + " is not supported for Compose environments",
          "omit it, or use an environment without `compose`");
    }
    String changes =
        "{ based-on: %s, agent: { kind: %s%s } }"
            .formatted(
                scenario.plan().name(),
                name(kind),
                timing.map(times -> ", " + times.yaml()).orElse(""));
    return LocatedYaml.read(OPTION, changes, problems)
        .flatMap(node -> EnvironmentReader.changed(scenario.plan(), node, problems))
        .map(plan -> scenario.with(plan, offset(scenario, plan)));
  }

  /**
   * The offset bound is the chosen agent's {@code loop_wait}, unless the scenario has no offset.
   */
  private static Duration offset(Scenario scenario, EnvironmentPlan plan) {
    return scenario.offset().isZero() ? Duration.ZERO : plan.agent().loopWait();
  }

  /** The name of the agent on the command line and in environment files. */
  static String name(AgentPlan.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }

  /** The syntax of the command line: {@code patroni:20/1/3}. */
  @Override
  public String toString() {
    return name(kind) + timing.map(times -> ":" + times).orElse("");
  }
}
